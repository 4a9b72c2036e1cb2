//! 正しいロックのシミュレーションに故障を混ぜ、どの履歴も失敗と判定されないことを確かめる。

use report_card::protocol::{Answer, Capability, Kind, Op, Ready, Reply};
use report_card::{Client, Event, Fault, Problem, Run, Scenario, judge};

use crate::dice::{Dice, seeds};

/// 1 手の長さ(マイクロ秒)。ほかの時間は、手の数で書く。
const TICK: u64 = 50_000;
const TTL: u64 = 20;
const HEARTBEAT: u64 = 6;
/// 待つ上限の 2.5 倍。
const HORIZON: u64 = 250;
const KINDS: [Kind; 3] = [Kind::Lease, Kind::Auto, Kind::Session];

struct Pending {
    op: Op,
    called: u64,
    /// 次に進める手
    due: u64,
    /// サーバーの返した応答
    reply: Option<Reply>,
}

#[derive(Default)]
struct Actor {
    /// 何手に一度、操作を始めるか
    pace: u64,
    pending: Option<Pending>,
    /// 故障、始まった時刻、直る手
    fault: Option<(Fault, u64, u64)>,
    /// 持っているつもりのロックのトークン
    token: Option<u64>,
    /// 読んだ直後なら、書き戻す値と、読んだときのトークン
    update: Option<(i64, u64)>,
    /// セッションのロックを、持っているかどうか分からない
    is_in_doubt: bool,
    /// セッションの切れる手
    session: u64,
}

struct World {
    dice: Dice,
    run: Run,
    now: u64,
    /// 同じ手の中での順序
    sequence: u64,
    /// サーバーが実際に待つ長さ
    ttl: u64,
    /// セッションが、タイムアウトではなく接続で決まる
    is_tied_to_connection: bool,
    actors: [Actor; 3],
    /// 持ち主と、リースの切れる手
    owner: Option<(Client, u64)>,
    token: u64,
    fence: u64,
    counter: i64,
}

fn simulate(kind: Kind, ttl: u64, seed: u64) -> Run {
    let mut dice = Dice::new(seed);
    let can = if kind == Kind::Lease { vec![] } else { vec![Capability::Lost] };
    let run = Run::new(Scenario::Random, Ready { can, ..Ready::new(kind, TTL * TICK / 1000) });
    let actors = [(); 3].map(|()| Actor { pace: dice.pick(&[3, 10, 150]), ..Actor::default() });
    let (is_tied_to_connection, calm) = (dice.one_in(2), dice.pick(&[25, 100, 400]));
    let (now, sequence, token, fence, counter, owner) = Default::default();
    let mut world = World {
        dice,
        run,
        now,
        sequence,
        ttl,
        is_tied_to_connection,
        actors,
        owner,
        token,
        fence,
        counter,
    };
    for now in 0..HORIZON {
        (world.now, world.sequence) = (now, 0);
        world.expire();
        for client in Client::ALL {
            world.disturb(client, calm);
            world.beat(client);
            world.begin(client);
            world.advance(client);
        }
    }
    for client in Client::ALL {
        world.heal(client);
        world.finish(client, None);
    }
    world.run
}

impl World {
    fn stamp(&mut self) -> u64 {
        self.sequence += 1;
        self.now * TICK + self.sequence
    }

    fn record(&mut self, called: u64, event: Event) {
        let completed = self.stamp();
        self.run.record(called, completed, event);
    }

    fn actor(&mut self, client: Client) -> &mut Actor {
        &mut self.actors[client as usize]
    }

    fn fault(&self, client: Client) -> Option<Fault> {
        self.actors[client as usize].fault.map(|it| it.0)
    }

    fn owns(&self, client: Client) -> bool {
        self.owner.is_some_and(|it| it.0 == client)
    }

    fn is_alive(&self, client: Client) -> bool {
        match self.is_tied_to_connection {
            true => !matches!(self.fault(client), Some(Fault::Cut | Fault::Kill)),
            false => self.now < self.actors[client as usize].session,
        }
    }

    fn expire(&mut self) {
        self.owner = self.owner.filter(|&(client, until)| match self.run.ready.kind {
            Kind::Session => self.is_alive(client),
            _ => self.now < until,
        });
        if self.dice.one_in(1000) {
            let called = self.stamp();
            self.owner = None;
            self.record(called, Event::Restart);
        }
    }

    fn disturb(&mut self, client: Client, calm: u64) {
        use Fault::*;
        let calm = if self.owns(client) { calm / 5 } else { calm };
        match self.actors[client as usize].fault {
            Some((_, _, until)) if until == self.now => self.heal(client),
            None if self.dice.one_in(calm) => {
                let fault = self
                    .dice
                    .pick(&[Pause, Pause, Pause, Cut, Cut, Cut, Blackhole, Blackhole, Kill]);
                let (called, length) = (self.stamp(), self.dice.pick(&[1, 5, 13, 19, 25, 50, 120]));
                let until = if fault == Kill { u64::MAX } else { self.now + length };
                self.actor(client).fault = Some((fault, called, until));
                if fault == Kill {
                    self.finish(client, None);
                    self.record(called, Event::Fault { client, fault, request: String::new() });
                }
            }
            _ => {}
        }
    }

    fn heal(&mut self, client: Client) {
        if let Some((fault, called, _)) = self.actor(client).fault.take_if(|it| it.0 != Fault::Kill)
        {
            self.record(called, Event::Fault { client, fault, request: String::new() });
        }
    }

    /// セッションとリースを延ばし、失っていれば知らせる。
    fn beat(&mut self, client: Client) {
        let is_due = self.now.is_multiple_of(HEARTBEAT) && self.fault(client).is_none();
        if !is_due || self.run.ready.kind == Kind::Lease {
            return;
        }
        let until = self.now + self.ttl;
        self.actor(client).session = until;
        let Some(token) = self.actor(client).token else { return };
        if self.owns(client) && token == self.token {
            self.owner = Some((client, until));
        } else {
            self.actor(client).token = None;
            let at = self.stamp();
            self.run.record(at, at, Event::Lost { client });
        }
    }

    fn begin(&mut self, client: Client) {
        let Actor { pace, token, update, is_in_doubt, ref pending, .. } =
            self.actors[client as usize];
        let is_able = pending.is_none() && self.fault(client) != Some(Fault::Kill);
        if !is_able || !(is_in_doubt || self.dice.one_in(pace)) {
            return;
        }
        let acquire = Op::Acquire { wait_ms: self.dice.pick(&[0, 0, 0, 3000]) };
        let renew = if self.run.ready.kind == Kind::Lease { Op::Renew } else { Op::Check };
        let op = match (update, token) {
            _ if is_in_doubt => self.dice.pick(&[acquire, Op::Release]),
            (Some((value, _)), _) => Op::Write { value },
            (None, Some(_)) => {
                self.dice.pick(&[Op::Release, Op::Release, renew, renew, Op::Read, acquire])
            }
            (None, None) => {
                self.dice.pick(&[acquire, acquire, acquire, acquire, Op::Release, renew])
            }
        };
        if op == Op::Release {
            self.actor(client).token = None;
        }
        let (called, due) = (self.stamp(), self.now + self.dice.below(3));
        self.actor(client).pending = Some(Pending { op, called, due, reply: None });
    }

    /// リクエストをサーバーに届けるか、応答をクライアントに届ける。止めたクライアントのリクエストも、届くことがある。
    fn advance(&mut self, client: Client) {
        let Some(Pending { op, called, due, ref reply }) = self.actors[client as usize].pending
        else {
            return;
        };
        match (self.fault(client), reply.clone()) {
            _ if self.now < due => {}
            (Some(Fault::Cut), _) => self.finish(client, Some(Answer::Unknown.into())),
            (None, Some(reply)) => self.finish(client, Some(reply)),
            (Some(Fault::Pause), None) if !self.dice.one_in(5) => {}
            (None | Some(Fault::Pause), None) => {
                let reply = self.serve(client, op, called);
                let due = self.now + self.dice.below(3);
                self.actor(client).pending = Some(Pending { op, called, due, reply });
            }
            _ => {}
        }
    }

    /// 取得を待たせるなら `None`。
    fn serve(&mut self, client: Client, op: Op, called: u64) -> Option<Reply> {
        let answer = |is_yes| Reply::from(if is_yes { Answer::Yes } else { Answer::No });
        let (owns, lease) = (self.owns(client), Some((client, self.now + self.ttl)));
        Some(match op {
            Op::Acquire { wait_ms } => {
                let is_able = self.run.ready.kind != Kind::Session || self.is_alive(client);
                if !is_able || !owns && self.owner.is_some() {
                    return (self.now * TICK >= called + wait_ms * 1000).then(|| answer(false));
                }
                (self.owner, self.token) = (lease, self.token + u64::from(!owns));
                Reply { token: self.token.to_string(), ..answer(true) }
            }
            Op::Release | Op::Renew if owns => {
                self.owner = lease.filter(|_| op == Op::Renew);
                answer(true)
            }
            Op::Read => {
                let token = self.actor(client).token.unwrap_or(0);
                self.fence = self.fence.max(token);
                self.actor(client).update = Some((self.counter + 1, token));
                Reply { value: Some(self.counter), ..answer(token == self.fence) }
            }
            Op::Write { value } => {
                let is_fresh = self.actor(client).update.is_some_and(|it| it.1 > 0)
                    && self.actors[client as usize].update == Some((value, self.fence));
                self.counter = if is_fresh { value } else { self.counter };
                answer(is_fresh)
            }
            _ => answer(owns),
        })
    }

    fn finish(&mut self, client: Client, reply: Option<Reply>) {
        let is_session = self.run.ready.kind == Kind::Session;
        let actor = self.actor(client);
        let Some(Pending { op, called, .. }) = actor.pending.take() else { return };
        let r = reply.as_ref().map_or(Answer::Unknown, |it| it.r);
        if matches!(op, Op::Acquire { .. } | Op::Release) {
            actor.is_in_doubt = is_session && r == Answer::Unknown;
        }
        if let (Op::Acquire { .. }, Some(Reply { r: Answer::Yes, token, .. })) = (op, &reply) {
            actor.token = token.parse().ok();
        }
        actor.update = actor.update.filter(|_| op == Op::Read && r == Answer::Yes);
        self.record(called, Event::Request { client, op, reply });
    }
}

/// トークンを調べる筋書きと、通知を調べる筋書きで見つかるもの。
fn problems(run: Run) -> [Option<Problem>; 2] {
    let told = Run { scenario: Scenario::ToldPause, ..run.clone() };
    [run, told].map(|run| judge(&run).map(|it| it.problem))
}

#[test]
fn a_right_lock_never_fails() {
    for kind in KINDS {
        let mut late = 0;
        for seed in seeds(100) {
            for problem in problems(simulate(kind, TTL, seed)).into_iter().flatten() {
                assert!(!problem.verdict().is_failure(), "{kind:?}、シード {seed}: {problem:?}");
                late += usize::from(problem == Problem::Late);
            }
        }
        assert!(late >= 5, "{kind:?} の持ち主が、{late} 回しかロックを奪われていない");
    }
}

/// シミュレーションが穏やかすぎて、何をしても失敗しない、ということはない。
#[test]
fn the_same_lock_on_a_server_that_expires_early_fails() {
    for kind in KINDS {
        let runs = (0..20).map(|seed| simulate(kind, HEARTBEAT - 1, seed));
        let failed =
            runs.filter_map(|run| judge(&run)).filter(|it| it.problem.verdict().is_failure());
        assert!(failed.count() >= 5, "{kind:?}");
    }
}
