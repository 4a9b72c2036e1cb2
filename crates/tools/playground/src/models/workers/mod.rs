//! 章に載せたロックサーバー、ストア、ワーカーを、エンジンで動かす。
//! 読者が選ぶのは、誰を進めるかと、いつ故障を起こすかである。
//!
//! ここには選べる手を、`labels.rs` にはその言葉と図を置く。

mod labels;

use std::cell::RefCell;

use model_check::{Milestone, Model, Monitor, Violations};
use track::engine::{
    Client, Delivery, Event, Finding, InstanceCache, Loss, Move, Properties, Property, Restart,
    Setup, World,
};
use track::{Ms, Order, Program, Role, Verb};
use track_chart::View;

use crate::game::{Game, puzzle};

/// ワーカーが、やり直す前に眠る時間。手には数えず、次の呼び出しのときに過ぎたことにする。
const NAP: Ms = 100;

/// 破る性質と、読者に見せる名前。
pub(crate) type Goal = (Property, &'static str);

/// 擬似コードの 1 行。ワーカーの次の呼び出しがこの種類なら、そのワーカーはこの行にいる。
pub(crate) type Line = (Verb, &'static str);

/// 読者が起こせる故障。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Fault {
    /// 処理の途中のワーカーを止める
    Pause,
    /// 処理の途中のワーカーをクラッシュさせる
    Crash,
    /// クラッシュしたワーカーが起動し直す。故障の回数には数えない
    Redeliver,
    /// この種類のリクエストを、読者が届けるまで滞らせる
    Hold(Verb),
    /// この種類のリクエストは届くが、応答が消える
    LoseReply(Verb),
    /// サーバーを再起動する
    Restart(Role),
}

/// 動かすプログラムと、選べる手の範囲。
#[derive(Clone, Copy)]
pub(crate) struct Config {
    pub(crate) program: &'static Program,
    /// ワーカーの擬似コード。取得の行から始める
    pub(crate) code: &'static [Line],
    /// 誰が何をするかを述べる文。コードを表示できない、紙の読者も読む
    pub(crate) cast: &'static str,
    pub(crate) setup: Setup,
    /// 1 箱の検品にかかる時間
    pub(crate) inspection: Ms,
    /// ワーカーは `live` のレーンで動く。図に描かない呼び出しは手にせず、直前の手に続けて済ませる
    pub(crate) view: View,
    pub(crate) faults: &'static [Fault],
    /// 起こせる故障の回数の合計
    pub(crate) budget: u8,
    /// 拒否される取得も選べるか
    pub(crate) offers_refusals: bool,
}

impl Config {
    /// `goals` のどれかを破るパズルにする。
    pub(crate) fn game(mut self, goals: &[Goal]) -> Box<dyn Game> {
        // 在庫の狂いには、目標でなくても害の印をつける。
        let books = Properties::of(&[Property::RunningBooks]);
        self.view.properties = goals.iter().fold(books, |all, &(property, _)| all.with(property));
        // 探索は、性質を番号で区別する。`Harms` が伝えるのと同じ番号である。
        let numbered: Vec<_> =
            goals.iter().map(|&(property, name)| (property as usize, name)).collect();
        let instances = RefCell::new(InstanceCache::remembering(self.program));
        puzzle(Workers { scene: self, instances }, Harms, &numbered)
    }
}

/// [`Config`] を、探索できるモデルにしたもの。
struct Workers {
    scene: Config,
    /// プログラムの部品。
    /// エンジンは書き換えながら使うが、`Model` のメソッドは `&self` しか受け取らない。
    instances: RefCell<InstanceCache<'static>>,
}

/// エンジンの状態に、選べる手を決めるのに要ることを足したもの。
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    world: World,
    /// あと何回、故障を起こせるか
    budget: u8,
    /// クラッシュしたまま、起動し直していないワーカー
    crashed: Vec<Client>,
    /// 再起動したロックサーバーが、遅くとも貸し始める時刻。再起動するまでは 0
    recovery: Ms,
    /// 直前の手が、拒否された取得か。続けて試しても、同じ答えしか返らない
    was_refused: bool,
}

/// 読者の 1 手。
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Action {
    /// ワーカーに、次の呼び出しをさせる
    Call(Client, Verb, Delivery),
    /// エンジンの手を、そのまま打つ
    Engine(Move),
}

impl Workers {
    /// `client` のワーカーを起動する手。
    fn start_move(&self, client: Client) -> Move {
        let Config { setup, inspection, .. } = self.scene;
        Move::Start(client, Order { inspection, ..setup.order(client) })
    }

    /// すべてのワーカーを起動したところの状態。
    fn opening(&self, events: &mut Vec<Event>) -> State {
        let instances = &mut self.instances.borrow_mut();
        let mut world = World::new(instances, self.scene.setup, &[]);
        for client in self.scene.view.live {
            world.play(instances, self.start_move(*client), events);
        }
        State {
            world,
            budget: self.scene.budget,
            crashed: Vec::new(),
            recovery: 0,
            was_refused: false,
        }
    }

    /// `client` の次の呼び出しが読者の手になるなら、その種類。
    fn upcoming(&self, world: &World, client: Client) -> Option<Verb> {
        // ロックを持っていないか、拒否されて眠っているなら、次に送るのは取得である。
        let is_outside = world.monitor().expiry(client).is_none() || !world.can_call(client);
        match world.next_call(client)?.verb() {
            // 取得の前に時計を読むことは、取得の手に含める。
            // 先に済ませると、待った分だけ期限が縮む。
            Verb::Now if is_outside => Some(Verb::Acquire),
            verb @ (Verb::Acquire | Verb::Renew | Verb::Release) => Some(verb),
            verb if self.scene.view.verbs.contains(&verb) => Some(verb),
            _ => None,
        }
    }

    /// いま次の手を打てるワーカーと、その手の種類。
    fn ready(&self, world: &World) -> Vec<(Client, Verb)> {
        // やり直す前の短い眠りは、起きているものとみなす。
        let is_awake =
            |client: &&Client| world.ready_at(**client).is_some_and(|at| at <= world.now() + NAP);
        let awake = self.scene.view.live.iter().filter(is_awake);
        awake.filter_map(|&client| Some((client, self.upcoming(world, client)?))).collect()
    }

    /// 処理の途中で、いま動けるワーカー。いる間は、時刻が進まない。
    fn working(&self, world: &World) -> Vec<Client> {
        let ready = self.ready(world).into_iter();
        ready.filter(|(_, verb)| *verb != Verb::Acquire).map(|(client, _)| client).collect()
    }

    /// 失効やタイムアウトが、次に起きる時刻。
    fn next_time(&self, state: &State) -> Option<Ms> {
        let State { world, recovery, .. } = state;
        // 短い眠りから起きる時刻は、`play` が呼び出しに含めて進めるので、候補にしない。
        let wakes = self.scene.view.live.iter().filter_map(|client| world.ready_at(*client));
        let wakes = wakes.filter(|at| *at > world.now() + NAP);
        let expiry = world.monitor().lease(world.now()).map(|lease| lease.expiry);
        let candidates = wakes.chain(expiry).chain([*recovery]);
        // 過ぎた時刻と、期限のないロックの期限(`Ms::MAX`)は除く。
        candidates.filter(|at| world.now() < *at && *at < Ms::MAX).min()
    }

    /// `fault` を起こす手。
    fn injections(&self, world: &World, fault: Fault) -> Vec<Action> {
        let working = self.working(world).into_iter();
        // 次に `verb` を送るワーカーごとの、それを `delivery` で送る手。
        let sending = |verb, delivery| {
            let senders = self.ready(world).into_iter().filter(|(_, next)| *next == verb);
            senders.map(|(client, _)| Action::Call(client, verb, delivery)).collect()
        };
        match fault {
            Fault::Pause => working.map(|client| Action::Engine(Move::Pause(client))).collect(),
            Fault::Crash => {
                working.map(|client| Action::Engine(Move::Crash(client, None))).collect()
            }
            // 故障の回数が残っていなくても選べるので、`actions` が別に足す。
            Fault::Redeliver => Vec::new(),
            Fault::Hold(verb) => sending(verb, Delivery::Held),
            Fault::LoseReply(verb) => sending(verb, Delivery::ReplyLost),
            Fault::Restart(role) => {
                vec![Action::Engine(Move::Restart(Restart::of(role, Loss::Nothing)))]
            }
        }
    }

    /// `action` と、それに続く、手にならない呼び出しを済ませる。
    fn play(&self, world: &mut World, action: Action, events: &mut Vec<Event>) {
        let instances = &mut self.instances.borrow_mut();
        match action {
            Action::Engine(chosen) => world.play(instances, chosen, events),
            Action::Call(client, verb, delivery) => {
                // 眠っているワーカーなら、起きる時刻まで進める。
                // この手は `ready` が挙げたワーカーのものなので、その時刻は必ずある。
                world.play(instances, Move::WaitUntil(world.ready_at(client).unwrap_or(0)), events);
                // 取得の前に時計を読むワーカーには、先にそれを済ませさせる。
                if world.next_call(client).is_some_and(|call| call.verb() != verb) {
                    world.play(instances, Move::Call(client, Delivery::Prompt), events);
                }
                world.play(instances, Move::Call(client, delivery), events);
            }
        }

        // どのワーカーも、次に読者の手になる呼び出しの手前まで進める。
        for &client in self.scene.view.live {
            // 打ち切られた実行では、呼び出しが進まない。
            while world.next_move().is_some()
                && world.can_call(client)
                && self.upcoming(world, client).is_none()
            {
                world.play(instances, Move::Call(client, Delivery::Prompt), events);
            }
        }
    }

    /// 打ち終えた `action` が故障なら残りの回数を減らし、クラッシュと再起動の記録を改める。
    fn account(&self, state: &mut State, action: Action) {
        match action {
            Action::Call(_, _, Delivery::Prompt) => {}
            // すぐに届かない呼び出しは、遅れか応答の消失である。
            Action::Call(..) | Action::Engine(Move::Pause(_)) => state.budget -= 1,
            Action::Engine(Move::Crash(client, _)) => {
                state.budget -= 1;
                state.crashed.push(client);
            }
            Action::Engine(Move::Restart(restart)) => {
                state.budget -= 1;
                if restart.role == Role::Lock {
                    state.recovery = state.world.now() + self.scene.setup.ttl;
                }
            }
            Action::Engine(Move::Start(client, _)) => state.crashed.retain(|it| *it != client),
            // 時刻を進める手と、再開、到着は、故障に数えない。
            Action::Engine(_) => {}
        }
    }
}

impl Model for Workers {
    type State = State;
    type Action = Action;
    /// 害によって破れた性質
    type Event = Property;

    fn start(&self) -> State {
        self.opening(&mut Vec::new())
    }

    /// 選べる手を挙げる。探索はこの順に試す。
    /// 再開と到着を後ろに置くと、最短の手順のうち、古い持ち主が最後に割り込むものが選ばれる。
    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        // 故障のない呼び出しと、故障。
        let world = &state.world;
        for (client, verb) in self.ready(world) {
            out.push(Action::Call(client, verb, Delivery::Prompt));
        }
        if state.budget > 0 {
            out.extend(self.scene.faults.iter().flat_map(|fault| self.injections(world, *fault)));
        }

        // 時刻を進められるのは、処理の途中で動けるワーカーがいないときだけである。
        let mut engine_moves = Vec::new();
        if self.working(world).is_empty()
            && let Some(at) = self.next_time(state)
        {
            engine_moves.push(Move::WaitUntil(at));
        }

        // 起こした故障からの回復。再開、起動し直し、滞っていたリクエストの到着である。
        let paused = self.scene.view.live.iter().filter(|client| world.is_paused(**client));
        engine_moves.extend(paused.map(|client| Move::Resume(*client)));
        if self.scene.faults.contains(&Fault::Redeliver) {
            engine_moves.extend(state.crashed.iter().map(|client| self.start_move(*client)));
        }
        engine_moves.extend((0..world.held().len()).map(Move::Land));
        out.extend(engine_moves.into_iter().map(Action::Engine));
    }

    /// `action` を打つ。拒否される取得は打ってみないと分からないので、ここで `false` を返して除く。
    fn step(&self, state: &mut State, action: Action, out: &mut Vec<Property>) -> bool {
        // この手で起きた害を知るために、打つ前のモニターのコピーに、同じ出来事を見せる。
        let mut monitor = state.world.monitor().clone();
        let mut events = Vec::new();
        self.play(&mut state.world, action, &mut events);
        for finding in events.iter().flat_map(|event| monitor.observe(event)) {
            if let Finding::Harm(harm) = finding {
                out.push(harm.property());
            }
        }
        self.account(state, action);

        // 拒否された取得は、選べるパズルでも、続けては選ばせない。
        let follows_refusal = state.was_refused;
        state.was_refused = match action {
            // 取得のあとの手がまた取得なら、拒否されている。
            Action::Call(client, Verb::Acquire, Delivery::Prompt) => {
                self.upcoming(&state.world, client) == Some(Verb::Acquire)
            }
            _ => false,
        };
        !state.was_refused || (self.scene.offers_refusals && !follows_refusal)
    }

    /// パズルのワーカーは、在庫を書くか、検品するかのどちらかである。
    fn progress(
        &self,
        before: &State,
        action: Action,
        after: &State,
        _: &[Property],
    ) -> Vec<Milestone> {
        let is_written = before.world.monitor().stock() != after.world.monitor().stock();
        vec![("処理が進まない", is_written || matches!(action, Action::Call(_, Verb::Inspect, _)))]
    }
}

/// 害はエンジンのモニターが見つけるので、それを探索に伝えるだけである。
struct Harms;

impl Monitor<Property> for Harms {
    type Memory = ();

    fn start(&self) {}

    fn observe(&self, (): &mut (), property: &Property, broken: &mut Violations) {
        broken.add(*property as usize);
    }
}
