//! [`World`] を、探索できるモデルにする。次に起こりうる手を並べる順は、同じ長さの反例のうちどれを
//! 選ぶかも決める。

use std::hash::Hash;

use chart::Timeline;
use model_check::{Internable, Interned, Label, Model, Narrate, NotEnabled, Visitor};
use sim::Action::{self, *};
use sim::{Actor, Condition, Lock, ObservedEvent, Resource, World};

use crate::bounds::Bounds;

/// クライアントの振る舞い。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientProtocol {
    /// 読む前に、トークンを登録する
    pub registers: bool,
    /// 書く前に、自分の時計で期限を確かめる
    pub checks: bool,
}

/// クライアントが、`protocol` と `bounds` の許すどの手でも選べるモデル。
#[derive(Clone, Copy, Debug)]
pub struct WorldModel<L, R> {
    /// 初期状態
    pub world: World<L, R>,
    /// クライアントの振る舞い
    pub protocol: ClientProtocol,
    /// 調べる範囲
    pub bounds: Bounds,
}

/// 探索の 1 つの状態。残りの回数が違えば選べる手も違うので、`used` も状態に含める。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Run<L, R> {
    /// ロック、資源、クライアント、届いていない書き込み
    pub world: World<L, R>,
    /// 範囲のうち、もう使った分
    pub used: Interned<Used>,
}

/// 範囲のうち、もう使った分。取得の数は、[`World`] が数えている。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Used {
    /// 取得したことのあるクライアントの数
    pub met: u8,
    /// 重複して届いた書き込みの数
    pub copies: u8,
}

impl<L, R> Internable for Run<L, R>
where
    L: Clone + Eq + Hash + 'static,
    R: Clone + Eq + Hash + 'static,
{
    fn visit(&mut self, visitor: &mut impl Visitor) {
        let Run { world, used } = self;
        world.visit(visitor);
        used.visit(visitor);
    }
}

impl<L, R> Model for WorldModel<L, R>
where
    L: Lock + Eq + Hash + 'static,
    R: Resource + Eq + Hash + 'static,
{
    type State = Run<L, R>;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> Run<L, R> {
        Run { world: self.world.clone(), used: Interned::default() }
    }

    /// クライアントの名前の順、届くもの、時刻の順に並べる。
    fn actions(&self, run: &Run<L, R>, out: &mut Vec<Action>) {
        let (world, bounds) = (&run.world, &self.bounds);
        let running = |actor: &Actor| actor.view().condition == Condition::Running;
        let may_stop = world.clients().all(running);
        for actor in world.clients() {
            let client = actor.client();
            if !running(actor) {
                out.extend([Resume(client), Restart(client)]);
                continue;
            }
            if actor.is_valid() {
                out.extend(self.of_holder(actor));
            } else if bounds.may_acquire(client, *world.grants, run.used.met) {
                out.push(Acquire(client));
            }
            out.extend(self.send(actor));
            if may_stop && actor.hold_to_write().is_some() {
                out.extend(bounds.pauses.then_some(Pause(client)));
                out.extend(bounds.crashes.then_some(Crash(client)));
            }
        }
        self.of_others(run, out);
    }

    fn step(&self, run: &mut Run<L, R>, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        let granted = *run.world.grants;
        if run.world.apply_observed(action, facts).is_err() {
            return false;
        }
        if let DeliverCopy(..) = action {
            run.used.copies += 1;
        }
        // クライアントは、名前の順にしか初めての取得をしない。
        if *run.world.grants > granted
            && let Some(client) = action.client()
        {
            run.used.met = run.used.met.max(client as u8 + 1);
        }
        true
    }
}

impl<L, R> Narrate for WorldModel<L, R>
where
    L: Lock + Eq + Hash + 'static,
    R: Resource + Eq + Hash + 'static,
{
    fn key(&self, action: Action) -> String {
        action.key()
    }

    fn label(&self, _: &Run<L, R>, action: Action) -> Label {
        // 同じクライアントの書き込みが、同時にいくつも届く途中にありうる。
        let (Deliver(_, nth) | DeliverCopy(_, nth)) = action else { return action.label() };
        Label { detail: format!("{nth} 番の値"), ..action.label() }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        self.replay(actions)?;
        Ok(sim::Run::play(title, self.world.clone(), &readable(actions))?.timeline())
    }
}

impl<L: Lock, R: Resource> WorldModel<L, R> {
    fn of_holder(&self, actor: &Actor) -> impl Iterator<Item = Action> {
        let (client, WorldModel { protocol, bounds, .. }) = (actor.client(), self);
        let registers = protocol.registers && !actor.has_registered();
        let checks = protocol.checks && actor.decided().is_none() && actor.has_read();
        let all = [
            registers.then_some(Register(client)),
            (!registers && !actor.has_read()).then_some(Read(client)),
            checks.then_some(Check(client)),
            bounds.renews.then_some(Renew(client)),
            Some(Release(client)),
            bounds.slow_releases.then_some(SendRelease(client)),
        ];
        all.into_iter().flatten()
    }

    /// 読んだ値をもとに、次の値を書く。時計を確かめるクライアントは、確かめたあとでだけ書く。
    fn send(&self, actor: &Actor) -> Option<Action> {
        let decides = !self.protocol.checks || actor.decided().is_some();
        let ready = actor.has_read() && actor.sent() < u64::from(self.bounds.writes) && decides;
        let hold = actor.hold_to_write().filter(|_| ready)?;
        Some(Send(actor.client(), self.bounds.nth(hold.grant, actor.sent())))
    }

    /// 届くもの、時刻。
    fn of_others(&self, run: &Run<L, R>, out: &mut Vec<Action>) {
        let (world, bounds) = (&run.world, &self.bounds);
        let values = || world.transit.packets().map(|packet| packet.value);
        out.extend(values().map(|value| Deliver(value.by, value.nth)));
        if run.used.copies < bounds.copies {
            out.extend(values().map(|value| DeliverCopy(value.by, value.nth)));
        }
        out.extend(world.transit.release().map(|(client, _)| DeliverRelease(client)));
        if world.lock.now() < bounds.horizon {
            out.push(Tick(1));
        }
    }
}

/// 値の番号を、そのクライアントの何番目の書き込みかに直す。探索は、どの書き込みにも違う
/// 番号をつけている。
#[must_use]
pub fn readable(actions: &[Action]) -> Vec<Action> {
    let mut sent: [Vec<u8>; 3] = Default::default();
    let mut renumber = |client: sim::Client, nth: u8| {
        let sent = &mut sent[client as usize];
        let at = sent.iter().position(|other| *other == nth).unwrap_or_else(|| {
            sent.push(nth);
            sent.len() - 1
        });
        at as u8 + 1
    };
    let renamed = actions.iter().map(|&action| match action {
        Action::Send(by, nth) => Action::Send(by, renumber(by, nth)),
        Action::Deliver(by, nth) => Action::Deliver(by, renumber(by, nth)),
        Action::DeliverCopy(by, nth) => Action::DeliverCopy(by, renumber(by, nth)),
        other => other,
    });
    renamed.collect()
}
