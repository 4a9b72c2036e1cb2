//! ノードと、2 人のクライアントと、通信中のリクエストからなるモデル。筋書きも探索も、これを動かす。
//!
//! リクエストは、どのノードにいつ届いてもよく、届かなくてもよい。応答の遅れと消失は、クライアントがいつ数えるかと、
//! そのときにどの応答が届いているかで表す。

use model_check::{Internable, Interned, Model, Visitor};
use sim::{Asked, Client, Clock, Event, Nodes, ObservedEvent, Refusal, Time, Token, Value};

use crate::client::{Contender, Phase, SENDS, Work};
use crate::node::{Node, Random};
use crate::row::{Guard, Row};
use crate::rules::{Flaw, MOST, Rules};

pub(crate) const CLIENTS: [Client; 2] = [Client::A, Client::B];

/// モデルの 1 ステップ。リクエストに添えた集合は、送ってすぐに届くノードである。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// すべてのノードに `SET` を送る
    Acquire(Client, Nodes),
    /// すべてのノードに延長を送る
    Renew(Client, Nodes),
    /// すべてのノードに解放を送る
    Release(Client, Nodes),
    /// 何番目(0 から)のリクエストが、指定のノードに遅れて届く
    Land(Client, usize, usize),
    /// 待つのをやめ、これらのノードから届いた成功の応答を数える
    Count(Client, Nodes),
    /// 行を読む
    Read(Client),
    /// 行に書き戻す
    Write(Client),
    /// 止まる
    Pause(Client),
    /// 止まったところから続ける。次に時刻が進むまで、期限には気づかない
    Resume(Client),
    /// ノードの時計が、TTL だけ先へ飛ぶ
    Jump(usize),
    /// ノードが再起動する
    Restart(Nodes),
    /// ノードが、空のディスクで起動し直す
    Replace(usize),
    /// 1 秒進む
    Tick,
}

/// 起こりうる故障。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// 1 人が止まる
    Pause,
    /// 1 ノードの時計が飛ぶ
    Jump,
    /// 1 ノードが再起動する
    Restart,
    /// すべてのノードが、同時に再起動する
    PowerCut,
    /// 1 ノードがディスクを失う
    Replace,
}

/// 設定と、調べる範囲。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// 設定
    pub rules: Rules,
    /// A と B の時計
    pub clocks: [Clock; 2],
    /// 行の守り方。行を使わなければ `None`
    pub guard: Option<Guard>,
    /// 故障。この順に、一度ずつまで起きる
    pub faults: &'static [Fault],
    /// A と B が送るリクエストの数。4 つまで
    pub sends: [usize; 2],
    /// 時刻をここまで進める。単位は秒
    pub horizon: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    Set,
    Renew,
    Release,
}

/// 届いていないノードの残っているリクエスト。すべてに届いたら、状態から消す。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Request {
    pub(crate) command: Command,
    pub(crate) random: Random,
    /// まだ届いていないノード
    pub(crate) pending: Nodes,
}

/// ノードのキー、2 人のクライアント、届いていないリクエスト、行、時刻。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct State {
    pub(crate) nodes: Interned<[Node; MOST]>,
    pub(crate) clients: [Interned<Contender>; 2],
    pub(crate) requests: [Interned<[Option<Request>; SENDS]>; 2],
    pub(crate) row: Interned<Row>,
    pub(crate) now: Interned<Time>,
    /// もう起きた故障の数
    faults: Interned<usize>,
}

impl Internable for State {
    fn visit(&mut self, visitor: &mut impl Visitor) {
        let State { nodes, clients, requests, row, now, faults } = self;
        nodes.visit(visitor);
        clients.visit(visitor);
        requests.visit(visitor);
        row.visit(visitor);
        now.visit(visitor);
        faults.visit(visitor);
    }
}

impl State {
    /// 本当の時刻。単位は秒。
    #[must_use]
    pub fn now(&self) -> Time {
        *self.now
    }

    /// 番号が `node`(0 から)のノード。
    #[must_use]
    pub fn node(&self, node: usize) -> Node {
        self.nodes[node]
    }

    /// `client` が応答を待っているなら、そのリクエストが成功したノード。
    #[must_use]
    pub fn granted(&self, client: Client) -> Option<Nodes> {
        self.clients[client as usize].round.map(|round| round.granted)
    }

    /// `client` が持っているつもりなら、自分の時計での期限。
    #[must_use]
    pub fn deadline(&self, client: Client) -> Option<Time> {
        self.clients[client as usize].deadline()
    }

    /// もう起きた故障の数。
    #[must_use]
    pub fn faults(&self) -> usize {
        *self.faults
    }
}

impl Action {
    /// リクエストを送る手なら、送り主と、コマンドと、すぐに届くノード。
    pub(crate) fn request(self) -> Option<(Client, Command, Nodes)> {
        match self {
            Action::Acquire(client, reached) => Some((client, Command::Set, reached)),
            Action::Renew(client, reached) => Some((client, Command::Renew, reached)),
            Action::Release(client, reached) => Some((client, Command::Release, reached)),
            _ => None,
        }
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> State {
        State {
            nodes: Interned::new([Node::EMPTY; MOST]),
            clients: CLIENTS.map(|client| Interned::new(Contender::new(client))),
            requests: Default::default(),
            row: Interned::default(),
            now: Interned::default(),
            faults: Interned::default(),
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        // 1 人がもう持ち主になれないなら、この先に二重取得はない。行がなければ、調べることもない。
        if self.guard.is_none() && CLIENTS.iter().any(|client| self.is_out(state, *client)) {
            return;
        }
        for client in CLIENTS {
            self.own_actions(state, client, out);
            for (nth, request) in state.requests[client as usize].iter().enumerate() {
                let Some(Request { pending, .. }) = request else { continue };
                out.extend(pending.iter().map(|node| Action::Land(client, nth, node)));
            }
        }
        let nodes = 0..self.rules.nodes;
        match self.faults.get(*state.faults) {
            Some(Fault::Pause) => out.extend(CLIENTS.map(Action::Pause)),
            Some(Fault::Jump) => out.extend(nodes.map(Action::Jump)),
            Some(Fault::Restart) => out.extend(nodes.map(Nodes::only).map(Action::Restart)),
            Some(Fault::PowerCut) => out.push(Action::Restart(self.all())),
            Some(Fault::Replace) => out.extend(nodes.map(Action::Replace)),
            None => {}
        }
        out.extend((*state.now < self.horizon).then_some(Action::Tick));
    }

    fn step(&self, state: &mut State, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        let mut fact = ObservedEvent::default();
        match action {
            Action::Acquire(..) | Action::Renew(..) | Action::Release(..) => {
                self.send(state, action)
            }
            Action::Land(client, nth, node) => self.land(state, client, nth, node),
            Action::Count(client, replied) => fact = self.count(state, client, replied),
            Action::Read(client) | Action::Write(client) => fact = self.work(state, client),
            Action::Resume(client) => state.clients[client as usize].is_paused = false,
            Action::Tick => self.tick(state),
            Action::Pause(_) | Action::Jump(_) | Action::Restart(_) | Action::Replace(_) => {
                self.fail(state, action)
            }
        }
        for (client, contender) in CLIENTS.into_iter().zip(&state.clients) {
            if contender.believes() {
                fact.believers.add(client);
            }
            if contender.is_valid(self.reads(state, client)) {
                fact.valid.add(client);
            }
        }
        fact.now = *state.now;
        facts.push(fact);
        true
    }
}

impl Cluster {
    /// 時計は正しく、故障も行もない。範囲は限らないので、探索するときには狭める。
    #[must_use]
    pub fn new(rules: Rules) -> Cluster {
        let clocks = [Clock::RIGHT; 2];
        Cluster { rules, clocks, guard: None, faults: &[], sends: [SENDS; 2], horizon: Time::MAX }
    }

    /// 1 手を実行して、起きたことを返す。起こりえない手なら、何も変えずに `None` を返す。
    pub fn play(&self, state: &mut State, action: Action) -> Option<ObservedEvent> {
        let (mut possible, mut facts) = (Vec::new(), Vec::new());
        self.actions(state, &mut possible);
        if possible.contains(&action) {
            self.step(state, action, &mut facts);
        }
        facts.pop()
    }

    /// すべてのノード。
    #[must_use]
    pub fn all(&self) -> Nodes {
        Nodes::first(self.rules.nodes)
    }

    pub(crate) fn reads(&self, state: &State, client: Client) -> Time {
        self.clocks[client as usize].reads(*state.now)
    }

    /// 取得し直すのに必要なリクエストが、もう残っていないか。
    fn is_out(&self, state: &State, client: Client) -> bool {
        let me = &state.clients[client as usize];
        let needed = match me.phase {
            Phase::Acquiring | Phase::Holding { .. } => 0,
            Phase::Idle { .. } => 1,
            Phase::Cleaning => 2,
        };
        me.sent + needed > self.sends[client as usize]
    }

    fn own_actions(&self, state: &State, client: Client, out: &mut Vec<Action>) {
        let (me, now) = (&state.clients[client as usize], self.reads(state, client));
        if me.is_paused {
            return out.push(Action::Resume(client));
        }
        if let Some(round) = me.round {
            return out.extend(round.granted.subsets().rev().map(|it| Action::Count(client, it)));
        }
        if me.believes() && self.guard.is_some() {
            match me.work {
                Work::Unread => out.push(Action::Read(client)),
                Work::Read(_) => out.push(Action::Write(client)),
                Work::Done => {}
            }
        }
        if me.sent == self.sends[client as usize].min(SENDS) {
            return;
        }
        for reached in self.all().subsets().rev() {
            out.extend(me.is_valid(now).then_some(Action::Renew(client, reached)));
            out.extend(match me.phase {
                Phase::Idle { until } => (now >= until).then_some(Action::Acquire(client, reached)),
                _ => Some(Action::Release(client, reached)),
            });
        }
    }

    fn send(&self, state: &mut State, action: Action) {
        let Some((client, command, reached)) = action.request() else { return };
        let now = self.reads(state, client);
        let me = &mut *state.clients[client as usize];
        match command {
            Command::Set => me.acquire(&self.rules, now),
            Command::Renew => me.begin_round(now),
            Command::Release => me.release(now),
        }
        let (nth, random) = (me.sent, me.random);
        me.sent += 1;
        state.requests[client as usize][nth] =
            Some(Request { command, random, pending: self.all() });
        reached.iter().for_each(|node| self.land(state, client, nth, node));
    }

    fn land(&self, state: &mut State, client: Client, nth: usize, node: usize) {
        let slot = &mut state.requests[client as usize][nth];
        let Some(request) = *slot else { return };
        let pending = request.pending.without(Nodes::only(node));
        *slot = (!pending.is_empty()).then_some(Request { pending, ..request });
        let is_yes =
            self.serve(&mut state.nodes[node], request.command, request.random, *state.now);
        let me = &mut state.clients[client as usize];
        // 前のリクエストへの応答は、数えない。
        if is_yes
            && nth + 1 == me.sent
            && let Some(round) = &mut me.round
        {
            round.granted = round.granted.with(Nodes::only(node));
        }
    }

    pub(crate) fn serve(
        &self,
        node: &mut Node,
        command: Command,
        random: Random,
        now: Time,
    ) -> bool {
        match (command, self.rules.flaw) {
            (Command::Set, _) => node.set(random, now, self.rules.ttl),
            (Command::Renew, _) => node.renew(random, now, self.rules.ttl),
            (Command::Release, Some(Flaw::DeletesAny)) => node.key.take().is_some(),
            (Command::Release, _) => node.release(random),
        }
    }

    /// 応答を数える。取得の順は、行を使うときだけ控える。ほかのときは、状態を増やすだけだからである。
    fn count(&self, state: &mut State, client: Client, replied: Nodes) -> ObservedEvent {
        let now = self.reads(state, client);
        let newest = state.clients[0].grant.max(state.clients[1].grant);
        let me = &mut *state.clients[client as usize];
        let is_new = me.phase == Phase::Acquiring;
        me.count(&self.rules, replied.len(), now);
        if !is_new || !me.believes() || self.guard.is_none() {
            return ObservedEvent::default();
        }
        me.grant = newest + 1;
        let event = Event::Acquired { client, token: Token(me.grant), expiry: None };
        ObservedEvent { event: Some(event), grant: me.grant, ..ObservedEvent::default() }
    }

    /// まだ読んでいなければ読み、読んでいれば書く。拒否されたら処理をやめる。
    fn work(&self, state: &mut State, client: Client) -> ObservedEvent {
        let guard = self.guard.unwrap_or(Guard::Unguarded);
        let (me, row) = (&mut *state.clients[client as usize], &mut *state.row);
        let mark = if guard == Guard::Token { me.grant } else { me.random.number };
        let (token, value) = (Token(mark), Value { by: client, nth: me.sent as u8 });
        let base = if let Work::Read(base) = me.work { Some(base) } else { None };
        let rejected = |asked, reason| (Work::Done, Event::Rejected { asked, token, reason });
        let (work, event) = match base {
            None if row.claim(guard, mark) => {
                (Work::Read(row.value), Event::Read { client, value: row.value })
            }
            None => rejected(Asked::Read(client), Refusal::Older { max: Token(row.mark) }),
            Some(_) if row.write(guard, mark, value) => {
                (Work::Done, Event::Accepted { value, token, compared: None })
            }
            Some(_) => rejected(Asked::Write(value), Refusal::Unequal { wanted: Token(row.mark) }),
        };
        me.work = work;
        if let Event::Rejected { .. } = event {
            me.phase = Phase::Cleaning;
        }
        ObservedEvent { event: Some(event), grant: me.grant, base, ..ObservedEvent::default() }
    }

    fn tick(&self, state: &mut State) {
        *state.now += 1;
        state.nodes.iter_mut().for_each(|node| node.expire(*state.now));
        for client in CLIENTS {
            let now = self.reads(state, client);
            state.clients[client as usize].look(now);
        }
    }

    fn fail(&self, state: &mut State, action: Action) {
        let (now, recovery) = (*state.now, self.rules.recovery);
        *state.faults += 1;
        match action {
            Action::Pause(client) => state.clients[client as usize].is_paused = true,
            Action::Jump(node) => {
                state.nodes[node].clock.offset += self.rules.ttl as i32;
                state.nodes[node].expire(now);
            }
            Action::Restart(nodes) => {
                nodes.iter().for_each(|it| state.nodes[it].restart(recovery, now))
            }
            Action::Replace(node) => {
                state.nodes[node].key = None;
                state.nodes[node].restart(recovery, now);
            }
            _ => {}
        }
    }
}
