//! A と B が 1 回ずつ取得を試み、在庫を読んで書き戻すモデル。筋書きも探索も、これを動かす。
//!
//! `SET` は、どのノードにいつ届いてもよく、届かなくてもよい。
//! 応答の遅れと消失は、クライアントがいつ数えるかと、そのときにどの応答が届いているかで表す。

use model_check::{Milestone, Model};
use model_types::{Client, Event, Nodes, ObservedEvent, Time, Token};

use crate::node::{Node, Recovery};
use crate::row::{Guard, RANDOMS, Row, Stock};
use crate::rules::Rules;

/// 取得を試みる 2 人。`client as usize` が、`State::clients` の添字になる。
pub(crate) const CLIENTS: [Client; 2] = [Client::A, Client::B];
/// ノード数の上限。
const MAX_NODES: usize = 5;

/// モデルの 1 ステップ。ノードは 0 から数える。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// すべてのノードに `SET` を送る。これらのノードには、すぐに届く
    Acquire(Client, Nodes),
    /// `SET` が、このノードに遅れて届く
    Land(Client, usize),
    /// 待つのをやめ、これらのノードから届いた成功の応答を数える
    Count(Client, Nodes),
    /// 在庫を読む
    Read(Client),
    /// 出荷した分を引いて、在庫に書き戻す
    Write(Client),
    /// 止まる
    Pause(Client),
    /// 止まったところから続ける。次に時刻が進むまで、期限には気づかない
    Resume(Client),
    /// ノードが再起動する
    Restart(usize),
    /// ノードが、空のディスクで起動し直す
    Replace(usize),
    /// ノードの時計が、TTL だけ先へ飛ぶ
    Jump(usize),
    /// 1 秒進む
    Tick,
}

/// 起こりうる故障。同じ名前の [`Action`] を選べるようになる。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// 1 ノードが再起動する
    Restart,
    /// 1 ノードがディスクを失う
    Replace,
    /// 1 ノードの時計が飛ぶ
    Jump,
    /// 1 人が止まる
    Pause,
}

/// 設定と、調べる範囲。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// ノード数、TTL、マージン。使えるノードは 5 つまで
    pub rules: Rules,
    /// 再起動したノードの動作
    pub recovery: Recovery,
    /// 行の守り方。在庫を使わなければ `None`
    pub guard: Option<Guard>,
    /// 探索で、一度だけ起こす故障
    pub fault: Option<Fault>,
    /// 探索は、時刻をここまで進める。単位は秒
    pub horizon: Time,
}

/// 取得の進みぐあい。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// まだ `SET` を送っていない
    Idle,
    /// 応答を待っている。`granted` は成功を返したノードで、その応答が届くとは限らない
    Acquiring { began: Time, granted: Nodes },
    /// 持っているつもりでいる
    Holding { deadline: Time, work: Work },
    /// 取得に失敗したか、期限に気づいたか、行に拒否された
    Out,
}

/// 持ち主が、在庫の読み書きをどこまで終えたか。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Work {
    /// まだ読んでいない
    Unread,
    /// この在庫を読んだ
    Read(Stock),
    /// 書き戻した
    Written,
}

/// 1 人のクライアントの状態。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Contender {
    pub(crate) phase: Phase,
    /// `SET` がまだ届いていないノード
    pending: Nodes,
    pub(crate) is_paused: bool,
    /// 何番目に取得したか。まだなら 0
    pub(crate) grant: u64,
}

/// ノード、2 人のクライアント、在庫の行、時刻。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub(crate) nodes: [Node; MAX_NODES],
    pub(crate) clients: [Contender; 2],
    pub(crate) row: Row,
    now: Time,
    /// 一度だけの故障が、もう起きたか
    has_failed: bool,
}

impl State {
    /// 時刻。単位は秒。
    #[must_use]
    pub fn now(&self) -> Time {
        self.now
    }

    /// `client` が応答を待っているなら、`SET` が成功したノード。
    #[must_use]
    pub fn granted(&self, client: Client) -> Option<Nodes> {
        let Phase::Acquiring { granted, .. } = self.phase(client) else { return None };
        Some(granted)
    }

    /// `client` が持っているつもりなら、その期限。
    #[must_use]
    pub fn deadline(&self, client: Client) -> Option<Time> {
        let Phase::Holding { deadline, .. } = self.phase(client) else { return None };
        Some(deadline)
    }

    /// 故障がもう起きたか。
    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// `client` の、取得の進みぐあい。
    pub(crate) fn phase(&self, client: Client) -> Phase {
        self.clients[client as usize].phase
    }

    /// 1 秒進める。期限に気づいてやめるのは、止まっていないクライアントだけである。
    fn tick(&mut self) {
        self.now += 1;
        for node in &mut self.nodes {
            node.advance(1);
        }
        for client in CLIENTS {
            let is_over = self.deadline(client).is_some_and(|deadline| deadline <= self.now());
            if is_over && !self.clients[client as usize].is_paused {
                self.clients[client as usize].phase = Phase::Out;
            }
        }
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> State {
        let idle =
            Contender { phase: Phase::Idle, pending: Nodes::NONE, is_paused: false, grant: 0 };
        State {
            nodes: Default::default(),
            clients: [idle; 2],
            row: Row { stock: Stock::FIRST, mark: 0 },
            now: 0,
            has_failed: false,
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        // 1 人がもう持ち主になれないなら、この先に二重取得はない。
        // 在庫がなければ、調べることもない。
        if self.guard.is_none() && CLIENTS.iter().any(|it| state.phase(*it) == Phase::Out) {
            return;
        }

        // クライアント自身の手と、遅れている `SET` の到着。
        for client in CLIENTS {
            let me = &state.clients[client as usize];
            self.own_actions(client, me, out);
            out.extend(me.pending.iter().map(|node| Action::Land(client, node)));
        }

        // 故障は、1 つの実行で一度だけ起こす。
        let nodes = self.all().iter();
        match self.fault {
            _ if state.has_failed => {}
            Some(Fault::Restart) => out.extend(nodes.map(Action::Restart)),
            Some(Fault::Replace) => out.extend(nodes.map(Action::Replace)),
            Some(Fault::Jump) => out.extend(nodes.map(Action::Jump)),
            Some(Fault::Pause) => out.extend(CLIENTS.map(Action::Pause)),
            None => {}
        }
        if state.now() < self.horizon {
            out.push(Action::Tick);
        }
    }

    fn step(&self, state: &mut State, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        use Action::*;
        // どの手も観測を 1 つ返す。出来事のない手では、有効な持ち主だけを載せる。
        let mut fact = ObservedEvent::default();
        let ttl = self.rules.ttl;
        match action {
            Acquire(client, reached) => self.acquire(state, client, reached),
            Land(client, node) => self.land(state, client, node),
            Count(client, replied) => fact = self.count(state, client, replied),
            // 読むか書くかは、クライアントの段階で決まる。できない操作は、出来事のない手になる。
            Read(client) | Write(client) => fact = self.work(state, client).unwrap_or_default(),
            Pause(client) => state.clients[client as usize].is_paused = true,
            Resume(client) => state.clients[client as usize].is_paused = false,
            Restart(node) => state.nodes[node].restart(self.recovery, ttl),
            Replace(node) => {
                // ディスクが空なので、永続化する設定でもキーは残らない。
                state.nodes[node].key = None;
                state.nodes[node].restart(self.recovery, ttl);
            }
            Jump(node) => state.nodes[node].advance(ttl),
            Tick => state.tick(),
        }
        if matches!(action, Pause(_) | Restart(_) | Replace(_) | Jump(_)) {
            state.has_failed = true;
        }
        // 二重取得を判定できるように、この手のあとで有効な持ち主を添える。
        for client in CLIENTS {
            if state.deadline(client).is_some_and(|deadline| state.now() < deadline) {
                fact.valid.add(client);
            }
        }
        facts.push(fact);
        // `false` は起こりえない手を表すが、このモデルはどの手も受け付ける。
        true
    }

    fn progress(&self, _: &State, _: Action, after: &State, _: &[ObservedEvent]) -> Vec<Milestone> {
        let mut milestones = vec![
            ("A が取得できない", after.deadline(Client::A).is_some()),
            ("B が取得できない", after.deadline(Client::B).is_some()),
        ];
        if self.guard.is_some() {
            milestones.push(("注文が終わらない", after.row.stock.amount == Stock::last_amount()));
        }
        milestones
    }
}

impl Cluster {
    /// マージンは 1 秒で、故障も在庫もなく、キーが失効した 1 秒後まで進める。
    #[must_use]
    pub fn new(nodes: usize, ttl: Time) -> Cluster {
        let rules = Rules { nodes, ttl, margin: 1 };
        let horizon = ttl.saturating_add(1);
        Cluster { rules, recovery: Recovery::Forget, guard: None, fault: None, horizon }
    }

    /// 使うノードのすべて。
    pub(crate) fn all(&self) -> Nodes {
        Nodes::first(self.rules.nodes.min(MAX_NODES))
    }

    /// 筋書きに書ける手。探索と違って、故障の種類や回数にも、時刻にも上限がない。
    pub(crate) fn written_actions(&self, state: &State) -> Vec<Action> {
        let mut out = vec![Action::Tick];
        for (client, me) in CLIENTS.into_iter().zip(&state.clients) {
            match me.phase {
                // 拒否したノードの応答も届く。数に入らないだけである。
                Phase::Acquiring { .. } if !me.is_paused => {
                    out.extend(self.all().subsets().map(|it| Action::Count(client, it)));
                }
                // 持ち主になれなかったクライアントは、予定していた読み書きを見送る。
                Phase::Out if !me.is_paused => {
                    out.extend([Action::Read(client), Action::Write(client)])
                }
                _ => self.own_actions(client, me, &mut out),
            }
            out.extend((!me.is_paused).then_some(Action::Pause(client)));
            out.extend(me.pending.iter().map(|node| Action::Land(client, node)));
        }
        for node in self.all().iter() {
            out.extend([Action::Restart(node), Action::Replace(node), Action::Jump(node)]);
        }
        out
    }

    /// `client` が自分で選べる手。ノードの組は、すべての部分集合を、全体から先に試す。
    fn own_actions(&self, client: Client, me: &Contender, out: &mut Vec<Action>) {
        if me.is_paused {
            out.push(Action::Resume(client));
            return;
        }
        match me.phase {
            Phase::Idle => {
                out.extend(self.all().subsets().rev().map(|it| Action::Acquire(client, it)));
            }
            Phase::Acquiring { granted, .. } => {
                out.extend(granted.subsets().rev().map(|it| Action::Count(client, it)));
            }
            Phase::Holding { work: Work::Unread, .. } => {
                if self.guard.is_some() {
                    out.push(Action::Read(client));
                }
            }
            Phase::Holding { work: Work::Read(_), .. } => out.push(Action::Write(client)),
            Phase::Holding { work: Work::Written, .. } | Phase::Out => {}
        }
    }

    /// すべてのノードに `SET` を送り、`reached` にはすぐに届ける。
    fn acquire(&self, state: &mut State, client: Client, reached: Nodes) {
        let phase = Phase::Acquiring { began: state.now(), granted: Nodes::NONE };
        let me = &mut state.clients[client as usize];
        me.phase = phase;
        me.pending = self.all();
        for node in reached.iter() {
            self.land(state, client, node);
        }
    }

    /// `SET` を `node` に届ける。応答を数えたあとでも、キーは書かれる。
    fn land(&self, state: &mut State, client: Client, node: usize) {
        let is_granted = state.nodes[node].set(client, self.rules.ttl);
        let me = &mut state.clients[client as usize];
        me.pending = me.pending.without(Nodes::only(node));
        if is_granted && let Phase::Acquiring { granted, .. } = &mut me.phase {
            *granted = granted.with(Nodes::only(node));
        }
    }

    /// `replied` の応答から、取得できたかを決める。
    fn count(&self, state: &mut State, client: Client, replied: Nodes) -> ObservedEvent {
        let now = state.now();
        // 取得の順番は、2 人を通して数える。
        let newest = state.clients[0].grant.max(state.clients[1].grant);
        let me = &mut state.clients[client as usize];
        let Phase::Acquiring { began, granted } = me.phase else { return ObservedEvent::default() };
        let successes = replied.iter().filter(|node| granted.has(*node)).count();
        // 過半数に届かないか、有効な時間が残っていなければ、取得は失敗である。
        let Some(left) = self.rules.validity(successes, now - began) else {
            me.phase = Phase::Out;
            return ObservedEvent::default();
        };
        me.phase = Phase::Holding { deadline: now.saturating_add(left), work: Work::Unread };
        me.grant = newest + 1;
        let event = Some(Event::Acquired { client, token: Token(me.grant) });
        ObservedEvent { event, grant: me.grant, ..ObservedEvent::default() }
    }

    /// `client` が行に示す値。トークンには、取得の順番を使う。
    pub(crate) fn mark(&self, state: &State, client: Client) -> u64 {
        if self.guard == Some(Guard::Token) {
            return state.clients[client as usize].grant;
        }
        RANDOMS[client as usize]
    }

    /// まだ読んでいなければ読み、読んでいれば書く。拒否されたら処理をやめる。
    /// 持ち主でないときと、在庫を使わない設定では、何もせずに `None` を返す。
    fn work(&self, state: &mut State, client: Client) -> Option<ObservedEvent> {
        let mark = self.mark(state, client);
        let me = &mut state.clients[client as usize];
        let Phase::Holding { deadline, work } = me.phase else { return None };
        let guard = self.guard?;

        let (phase, event) = match work {
            Work::Read(stock) => {
                if state.row.write(guard, mark, stock.shipped(client)) {
                    let accepted = Event::Accepted { by: client, base: stock.by };
                    (Phase::Holding { deadline, work: Work::Written }, Some(accepted))
                } else {
                    (Phase::Out, Some(Event::Rejected))
                }
            }
            Work::Unread | Work::Written => match state.row.read(guard, mark) {
                Some(stock) => (Phase::Holding { deadline, work: Work::Read(stock) }, None),
                None => (Phase::Out, Some(Event::Rejected)),
            },
        };
        me.phase = phase;
        Some(ObservedEvent { event, grant: me.grant, ..Default::default() })
    }
}
