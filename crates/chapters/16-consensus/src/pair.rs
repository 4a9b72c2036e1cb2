//! プライマリとレプリカの 2 ノードで作ったロックサービス。対策を 1 つずつ足す。

use model_check::{Milestone, Model};
use model_types::{Client, Clients, Event, ObservedEvent, Time, Token};

use crate::cluster::CLIENTS;
use crate::server::Server;

/// リースの長さ。単位は秒。
pub const LEASE: Time = 3;
/// 調べる時刻の上限。単位は秒。昇格のあとの待ちと、その次のリースが終わるところまで含める。
pub const HORIZON: Time = 2 * LEASE + 1;
/// エポックを置く桁。調べる範囲では、下の桁はあふれない。
const EPOCH: u64 = 100;

// `State::servers` の添字。昇格のあとも、初めの役割で呼ぶ。
pub(crate) const PRIMARY: usize = 0;
pub(crate) const REPLICA: usize = 1;

/// レプリケーションの方式。あとのものは、前の対策をすべて含む。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Design {
    /// 応答してから複製する
    Async,
    /// 昇格したら、リースの長さだけ待つ
    Wait,
    /// トークンの上の桁に、エポックを置く
    Epoch,
    /// 複製してから応答する
    Sync,
    /// レプリカが応答しなければ、複製せずに応答する
    SemiSync,
}

/// 一度だけ起きる故障。どれが起きても、2 台は互いに通信できなくなる。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// このノードが落ちる
    Crash(usize),
    /// 2 台の間の通信が切れる
    Partition,
}

/// 探索が選ぶ手。`Fail` で何が起きるかは、[`Pair::fault`] が決める。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// このノードに、取得をリクエストする
    Acquire(Client, usize),
    /// レプリカが追いつく
    Replicate,
    /// 故障が起きる
    Fail,
    /// レプリカが昇格する
    Promote,
    /// 1 秒進む
    Tick,
}

/// 方式と、故障。
#[derive(Clone, Copy, Debug)]
pub struct Pair {
    /// 方式
    pub design: Design,
    /// 故障
    pub fault: Fault,
}

/// 2 台のロックの記録と、クライアントが受け取ったリース。時刻は、2 台で同じである。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    now: Time,
    pub(crate) servers: [Server; 2],
    pub(crate) has_failed: bool,
    pub(crate) promoted_at: Option<Time>,
    /// クライアントごとの、トークンと期限。取得する前は、どちらも 0 である
    pub(crate) leases: [(Token, Time); 2],
}

impl State {
    /// 時刻。単位は秒。
    #[must_use]
    pub fn now(&self) -> Time {
        self.now
    }

    /// 受け取った期限が、まだ来ていないクライアント。
    pub(crate) fn valid(&self) -> Clients {
        let is_valid = |client: &Client| {
            let (_, expiry) = self.leases[*client as usize];
            self.now < expiry
        };
        CLIENTS.into_iter().filter(is_valid).collect()
    }
}

impl Pair {
    /// ノード `server` が、落ちているか。
    pub(crate) fn is_down(&self, state: &State, server: usize) -> bool {
        state.has_failed && self.fault == Fault::Crash(server)
    }

    /// ノード `server`(0 から)が、取得を受け付けるか。
    #[must_use]
    pub fn lends(&self, state: &State, server: usize) -> bool {
        if self.is_down(state, server) {
            return false;
        }
        if server == PRIMARY {
            // 同期の方式は、レプリカに届かなくなったら貸さない。
            return !(self.design == Design::Sync && state.has_failed);
        }
        // レプリカは、昇格して待ち時間が過ぎてから貸す。
        let wait = if self.design >= Design::Wait { LEASE } else { 0 };
        state.promoted_at.is_some_and(|at| state.now() >= at + wait)
    }

    /// `client` が `server` から取得する。拒否されたら `None`。
    fn acquire(&self, state: &mut State, client: Client, server: usize) -> Option<ObservedEvent> {
        let (mut token, expiry) = state.servers[server].acquire(state.now, client)?;
        if self.design >= Design::Epoch {
            // エポックは、初めのプライマリが 1、昇格したレプリカが 2 である。
            token.0 += EPOCH * (server as u64 + 1);
        }
        // 同期と準同期は、レプリカに届く間は、応答の前に複製する。
        if self.design >= Design::Sync && !state.has_failed {
            state.servers[REPLICA] = state.servers[PRIMARY];
        }
        state.leases[client as usize] = (token, expiry);
        let event = Some(Event::Acquired { client, token });
        Some(ObservedEvent { event, valid: state.valid(), ..ObservedEvent::default() })
    }
}

impl Model for Pair {
    type State = State;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> State {
        State {
            now: 0,
            servers: [Server::new(LEASE); 2],
            has_failed: false,
            promoted_at: None,
            leases: Default::default(),
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        for server in [PRIMARY, REPLICA].into_iter().filter(|it| self.lends(state, *it)) {
            // 同じ長さの反例のうち、2 人が出てくるものを先に見つける。
            // そのために、プライマリでは A を、レプリカでは B を先に並べる。
            out.push(Action::Acquire(CLIENTS[server], server));
            out.push(Action::Acquire(CLIENTS[1 - server], server));
        }
        if !state.has_failed {
            out.extend([Action::Replicate, Action::Fail]);
        } else if state.promoted_at.is_none() && !self.is_down(state, REPLICA) {
            out.push(Action::Promote);
        }
        if state.now() < HORIZON {
            out.push(Action::Tick);
        }
    }

    fn step(&self, state: &mut State, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        match action {
            // 拒否された取得は、出来事を残さない。
            Action::Acquire(client, server) => facts.extend(self.acquire(state, client, server)),
            Action::Replicate => state.servers[REPLICA] = state.servers[PRIMARY],
            Action::Fail => state.has_failed = true,
            Action::Promote => state.promoted_at = Some(state.now()),
            Action::Tick => state.now += 1,
        }
        // `actions` が並べる手は、どれも必ず起こりうる。
        true
    }

    /// 出来事は、取得の成功だけである。故障のあとの取得は、表がいちばん知りたいことなので先に置く。
    fn progress(
        &self,
        _: &State,
        _: Action,
        after: &State,
        facts: &[ObservedEvent],
    ) -> Vec<Milestone> {
        let is_granted = facts.iter().any(|it| !it.valid.is_empty());
        let recovers = is_granted && after.has_failed;
        let both_have_held = after.leases.iter().all(|(token, _)| *token != Token::NONE);
        vec![
            ("取得できない", recovers),
            ("故障の前に取得できない", is_granted && !after.has_failed),
            ("2 人目が取得できない", recovers && both_have_held),
        ]
    }
}
