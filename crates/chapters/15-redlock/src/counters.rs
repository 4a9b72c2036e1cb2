//! 合意を使わずに、増え続けるトークンを作る。
//! 過半数のカウンターを読み、最大値に 1 を足して書き戻す。
//!
//! 時計もロックも使わない。リクエストの遅れと消失、クライアントの停止は、
//! その手を選ばないことで表す。

use chart::{Effect, Lane, LaneKind, Pen, State as Look, Timeline};
use model_check::{Milestone, Model, Monitor, Narrate, NotEnabled, Transition, Violations, judge};
use model_types::{Client, Nodes};

const NODES: [&str; 3] = ["N1", "N2", "N3"];
const MAJORITY: usize = 2;

/// 3 ノードのカウンターと、トークンを 1 回ずつ作るクライアント。
#[derive(Clone, Copy, Debug)]
pub struct Counters {
    /// クライアントの数。3 まで
    pub clients: usize,
    /// トークンを使う前に、書き戻しの応答を待つノードの数
    pub copies: usize,
    /// ノードがカウンターを失う回数の上限
    pub max_losses: u8,
}

/// 1 ノードのカウンターに起きること。ノードは 0 から数える。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// クライアントが読む
    Read(Client, usize),
    /// クライアントが書き戻す
    Write(Client, usize),
    /// ノードがカウンターを失う
    Lose(usize),
}

/// モニターに知らせる出来事。
#[derive(Clone, Copy, Debug)]
pub enum Event {
    /// トークンを作り始めた
    Began(Client),
    /// このトークンを作り終えた
    Issued(Client, u8),
}

/// 1 人のクライアントの進み具合。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Attempt {
    /// 読み終えたノード
    read: Nodes,
    /// 読んだ最大値に 1 を足した数
    next: u8,
    /// 書き戻しを終えたノード
    written: Nodes,
}

/// ノードごとのカウンター、クライアントごとの進み具合、カウンターを失った回数。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    counters: [u8; 3],
    attempts: [Attempt; 3],
    losses: u8,
}

/// 同時に読んだ 2 人は同じ数を得るので、1 の位にクライアントの番号(A が 1)を置いて区別する。
fn token(count: u8, client: Client) -> u8 {
    count * 10 + client as u8 + 1
}

impl Model for Counters {
    type State = State;
    type Action = Action;
    type Event = Event;

    fn start(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let all = Nodes::first(NODES.len());
        for client in Client::ALL.into_iter().take(self.clients) {
            let Attempt { read, written, .. } = state.attempts[client as usize];
            // 過半数を読むまでは読み、そのあとは書き戻す。
            if read.len() < MAJORITY {
                out.extend(all.without(read).iter().map(|node| Action::Read(client, node)));
            } else {
                out.extend(all.without(written).iter().map(|node| Action::Write(client, node)));
            }
        }
        if state.losses < self.max_losses {
            out.extend(all.iter().map(Action::Lose));
        }
    }

    fn step(&self, state: &mut State, action: Action, events: &mut Vec<Event>) -> bool {
        match action {
            Action::Read(client, node) => {
                let me = &mut state.attempts[client as usize];
                if me.read.is_empty() {
                    events.push(Event::Began(client));
                }
                me.read = me.read.with(Nodes::only(node));
                me.next = me.next.max(state.counters[node] + 1);
            }
            Action::Write(client, node) => {
                let me = &mut state.attempts[client as usize];
                // 遅れて届いた書き戻しに、カウンターを下げさせない。
                state.counters[node] = state.counters[node].max(me.next);
                me.written = me.written.with(Nodes::only(node));
                // `copies` 個目でトークンができる。残りのノードには、そのあとも書き戻せる。
                if me.written.len() == self.copies {
                    events.push(Event::Issued(client, token(me.next, client)));
                }
            }
            Action::Lose(node) => {
                state.counters[node] = 0;
                state.losses += 1;
            }
        }
        // `actions` が挙げた手は、どれも実行できる。
        true
    }

    fn progress(&self, _: &State, _: Action, after: &State, events: &[Event]) -> Vec<Milestone> {
        let is_issued = matches!(events, [Event::Issued(..)]);
        let done = after.attempts.iter().filter(|it| it.written.len() >= self.copies);
        vec![("トークンを作り終えない", is_issued && done.count() >= self.clients)]
    }
}

/// [`Increasing`] が見張る、ただ 1 つの性質の番号。
const INCREASES: usize = 0;

/// トークンは、作り始める前にできていたどのトークンよりも大きい。
#[derive(Clone, Copy, Debug)]
pub(crate) struct Increasing;

/// [`Increasing`] が覚えておく、これまでのトークン。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Seen {
    /// これまでにできた、最大のトークン
    highest: u8,
    /// 作っている途中のクライアントが、作り始めたときの `highest`
    before: [u8; 3],
}

impl Monitor<Event> for Increasing {
    type Memory = Seen;

    fn start(&self) -> Seen {
        Seen::default()
    }

    fn observe(&self, seen: &mut Seen, event: &Event, broken: &mut Violations) {
        match *event {
            Event::Began(client) => seen.before[client as usize] = seen.highest,
            Event::Issued(client, token) => {
                // 使い終えた値を 0 に戻し、この値だけが違う状態を探索で区別しないようにする。
                let before = std::mem::take(&mut seen.before[client as usize]);
                if token <= before {
                    broken.add(INCREASES);
                }
                seen.highest = seen.highest.max(token);
            }
        }
    }
}

impl Narrate for Counters {
    fn key(&self, action: Action) -> String {
        match action {
            Action::Read(client, node) => format!("read-{client}-{node}"),
            Action::Write(client, node) => format!("write-{client}-{node}"),
            Action::Lose(node) => format!("lose-{node}"),
        }
    }

    fn draw(&self, title: &str, actions: &[Action]) -> Result<Timeline, NotEnabled> {
        let clients = Client::ALL.map(Client::lane);
        let nodes = NODES.map(|it| Lane::new(it, LaneKind::Service));
        let mut pen = Pen::new(title, [&clients[..self.clients], &nodes].concat());
        let mut history = Vec::new();
        let mut outcome = "";

        // 手 0 を終える。時計のないモデルなので、どの手も時刻 0 に置く。
        pen.end(0);
        for step in self.replay(actions)? {
            tell(&mut pen, &step);
            history.extend(&step.events);
            // 1 手で起きる出来事は、多くても 1 つである。
            if let [Event::Issued(client, token)] = step.events[..] {
                pen.say(&format!("{client} のトークンは {token} になった。"));
                pen.set_state(&client.to_string(), Look::solid(&format!("トークン {token}")));
                // `judge` は、性質を破った出来事の位置を返す。最後の出来事の違反にだけ印をつける。
                if judge(&Increasing, &history).contains(&(history.len() - 1, INCREASES)) {
                    pen.effect(Effect::harm(&client.to_string(), "トークンが戻る"));
                    outcome = "あとから作ったトークンのほうが小さい";
                }
            }
            pen.end(0);
        }
        Ok(Timeline { outcome: outcome.to_owned(), ..pen.finish() })
    }
}

/// 1 手の矢印と説明を、図に書く。ノードは拒否しないので、矢印はどれも受理として描く。
fn tell(pen: &mut Pen, step: &Transition<Counters>) {
    match step.action {
        Action::Read(client, node) => {
            let name = NODES[node];
            let count = step.after.counters[node];
            pen.arrow([&client.to_string(), name], true, &format!("読取 {count}"));
            pen.say(&format!("{client} が {name} から {count} を読んだ。"));
        }
        Action::Write(client, node) => {
            let name = NODES[node];
            let count = step.after.attempts[client as usize].next;
            pen.arrow([&client.to_string(), name], true, &format!("書込 {count}"));
            pen.say(&format!("{client} が {name} に {count} を書き戻した。"));
        }
        Action::Lose(node) => {
            let name = NODES[node];
            pen.fault(name, "0 に戻る", &format!("{name} がカウンターを失った。"));
        }
    }
}
