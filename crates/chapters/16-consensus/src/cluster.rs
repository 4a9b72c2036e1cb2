//! 3 つのノード、2 人のクライアント、遅れているメッセージからなるモデル。
//! 筋書きも探索も、これを動かす。
//!
//! 落ちたままのノードと届かないリクエストは、その手を選ばないことで表す。
//! 時間は残りの秒数で持つので、時刻に上限は要らない。

use model_check::{Milestone, Model};
use model_types::{Client, Clients, Event, Holder, ObservedEvent, Time, Token};

use crate::log::{Command, Entry, Term};
use crate::node::{Message, Node};
use crate::rules::Rules;

/// [`State::clients`] の順の、2 人のクライアント。
pub(crate) const CLIENTS: [Client; 2] = [Client::A, Client::B];
/// [`State::nodes`] の添字。0 が N1 である。
pub(crate) const NODES: [usize; 3] = [0, 1, 2];

/// 1 手。実行してよいのは、`Narrate::possible` の挙げたものだけである。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// クライアントが、自分をリーダーだと思っているノードにリクエストする
    Ask(Client, usize, Command),
    /// リーダーが、自分からエントリを追加する
    Note(usize, Command),
    /// 立候補する
    Campaign(usize),
    /// リクエストを送る。送るノード、宛先、直前のインデックス、届き方の順
    Send(usize, usize, usize, Delivery),
    /// 遅れていたメッセージが届く
    Arrive(Delivery),
    /// ノードが再起動する
    Restart(usize),
    /// 1 秒進む
    Tick,
}

/// リクエストの届き方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delivery {
    /// 届き、応答も届く
    Answered,
    /// 届くが、応答は失われる
    ReplyLost,
    /// 届くが、応答は遅れる
    ReplyLate,
    /// 遅れる
    Late,
}

/// 設定と、調べる範囲。
#[derive(Clone, Copy, Debug)]
pub struct Cluster {
    /// 3 ノードの設定
    pub rules: Rules,
    /// タームの上限
    pub terms: Term,
    /// 作られるエントリの総数の上限
    pub entries: usize,
    /// メッセージが、同時に 1 つまでいくらでも遅れるか
    pub delays: bool,
}

/// クライアント。期限は、リクエストを送ったときから数える。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Requester {
    /// 最後に受け取った取得。期限が来ても、解放をリクエストするまでは残る
    pub(crate) holds: Option<Holder>,
    /// 有効な持ち主でいられる残りの秒数
    pub(crate) remaining: Time,
    /// コミットを待っている取得
    waits: Option<Pending>,
}

/// クライアントがコミットを待っている取得。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Pending {
    /// 取得を書いた、ログのインデックス
    index: usize,
    entry: Entry,
    /// リースの残りの秒数。待っている間にも減る
    remaining: Time,
}

/// 3 つのノード、2 人のクライアント、遅れているメッセージ(1 つまで)。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub(crate) nodes: [Node; 3],
    pub(crate) clients: [Requester; 2],
    /// 遅れているメッセージ
    pub(crate) late: Option<Message>,
    /// 作られたエントリの数
    proposed: usize,
    /// そのうちの、取得の数
    grants: usize,
}

impl State {
    /// N1 から順の、3 つのノード。
    #[must_use]
    pub fn nodes(&self) -> [&Node; 3] {
        self.nodes.each_ref()
    }

    /// これまでに作られたエントリの数。
    #[must_use]
    pub fn proposed(&self) -> usize {
        self.proposed
    }

    /// 自分で数えた期限が、まだ来ていないクライアント。
    pub(crate) fn valid(&self) -> Clients {
        CLIENTS.into_iter().filter(|it| self.clients[*it as usize].remaining > 0).collect()
    }

    /// すべての残り時間を、1 秒減らす。
    fn tick(&mut self) {
        for node in &mut self.nodes {
            node.tick(1);
        }
        for client in &mut self.clients {
            client.remaining = client.remaining.saturating_sub(1);
            if let Some(pending) = &mut client.waits {
                pending.remaining = pending.remaining.saturating_sub(1);
            }
        }
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Action;
    type Event = ObservedEvent;

    fn start(&self) -> State {
        State {
            nodes: NODES.map(Node::new),
            clients: Default::default(),
            late: None,
            proposed: 0,
            grants: 0,
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if self.is_settled(state) {
            return;
        }
        for id in NODES {
            self.proposals(state, id, out);
            self.requests(state, id, out);
        }
        self.campaigns(state, out);
        if state.late.is_some() {
            // 遅れていたメッセージを、さらに遅らせる `Late` は、状態を変えないので挙げない。
            let deliveries = [Delivery::Answered, Delivery::ReplyLost, Delivery::ReplyLate];
            out.extend(deliveries.map(Action::Arrive));
        }
        out.extend(NODES.map(Action::Restart));
        // 時間は、リーダーの次の判断を変えうるときだけ進める。
        // ほかのときは、有効な持ち主を減らすだけである。
        let is_counting = state.nodes.iter().any(|node| node.remaining() > 0);
        if is_counting && state.proposed < self.entries {
            out.push(Action::Tick);
        }
    }

    fn step(&self, state: &mut State, action: Action, facts: &mut Vec<ObservedEvent>) -> bool {
        match action {
            Action::Ask(client, node, command) => self.ask(state, client, node, command),
            Action::Note(node, command) => {
                self.propose(state, node, command);
            }
            Action::Campaign(node) => state.nodes[node].campaign(&self.rules),
            Action::Send(from, to, after, delivery) => {
                let Some(request) = state.nodes[from].request(to, after) else { return false };
                self.carry(state, request, delivery);
            }
            Action::Arrive(delivery) => {
                let Some(message) = state.late.take() else { return false };
                self.carry(state, message, delivery);
            }
            Action::Restart(node) => state.nodes[node].restart(&self.rules),
            Action::Tick => state.tick(),
        }

        // どの手でもコミットは進みうるので、待っているクライアントを毎回調べる。
        // 同時にコミットされたときは、ログの順に応答する。
        let mut clients = CLIENTS;
        clients.sort_by_key(|it| state.clients[*it as usize].waits.map(|pending| pending.index));
        for client in clients {
            facts.extend(self.answer(state, client));
        }
        true
    }

    /// 出来事は、取得の成功だけである。リースが切れてから届いた成功は、数えない。
    fn progress(
        &self,
        before: &State,
        _: Action,
        after: &State,
        facts: &[ObservedEvent],
    ) -> Vec<Milestone> {
        let is_granted = facts.iter().any(|it| !it.valid.is_empty());
        let holders = |state: &State| state.clients.iter().filter(|it| it.holds.is_some()).count();
        let is_handed_over = is_granted && [holders(before), holders(after)] == [1, 2];
        // 最初のリーダーが書いたエントリの続きを、あとのリーダーがコミットしている。
        let inherits = |node: &Node| {
            node.term() > 1 && node.log().term_at(1) == Some(1) && node.committed(&self.rules) > 1
        };
        let is_inherited = self.terms == 1 || after.nodes.iter().any(inherits);
        vec![
            ("誰も取得できない", is_granted),
            ("2 人目が取得できない", is_handed_over),
            ("次のリーダーが引き継がない", is_handed_over && is_inherited),
        ]
    }
}

impl Cluster {
    /// 筋書きに書ける手。探索が、上限や対称性のために省く手も挙げる。
    pub(crate) fn written_actions(&self, state: &State) -> Vec<Action> {
        let unbounded = Cluster { terms: Term::MAX, entries: usize::MAX, delays: true, ..*self };
        let mut out = Vec::new();
        unbounded.actions(state, &mut out);
        let mut pruned = vec![Action::Tick];
        for id in NODES {
            pruned.extend(CLIENTS.map(|client| Action::Ask(client, id, Command::Grant(client))));
            pruned.extend((!state.nodes[id].is_leader()).then_some(Action::Campaign(id)));
        }
        pruned.retain(|action| !out.contains(action));
        [out, pruned].concat()
    }

    /// この先では、どちらの性質も破れないか。
    /// 破るには、2 つの取得と、クライアントへの次の応答が要る。
    fn is_settled(&self, state: &State) -> bool {
        let entries_left = self.entries - state.proposed;
        let is_waiting = state.clients.iter().any(|it| it.waits.is_some());
        state.grants + entries_left < 2 || (entries_left == 0 && !is_waiting)
    }

    /// 立候補の手を、`out` に足す。
    fn campaigns(&self, state: &State, out: &mut Vec<Action>) {
        // N2 と N3 は、名前のほかは同じである。最初の候補者がどちらかなら、それを N3 と呼ぶ。
        // どのノードもターム 1 から始まり、立候補するとタームが進む。
        let is_first_election = state.nodes.iter().all(|node| node.term() == 1);
        for (id, node) in state.nodes.iter().enumerate() {
            // 添字の 1 は N2 である。
            if is_first_election && id == 1 {
                continue;
            }
            if !node.is_leader() && node.term() < self.terms {
                out.push(Action::Campaign(id));
            }
        }
    }

    /// `id` がリーダーなら、そのログにエントリを追加する手を、`out` に足す。
    fn proposals(&self, state: &State, id: usize, out: &mut Vec<Action>) {
        let node = &state.nodes[id];
        if !node.is_leader() || state.proposed == self.entries {
            return;
        }
        // A と B は、名前のほかは同じである。最初にリクエストするクライアントを A と呼ぶ。
        let askers = if state.proposed == 0 { &CLIENTS[..1] } else { &CLIENTS };
        // 同じ長さの反例のうち、B がリクエストするものを先に見つける。
        for &client in askers.iter().rev() {
            out.push(Action::Ask(client, id, Command::Grant(client)));
            if let Some(holder) = state.clients[client as usize].holds {
                out.push(Action::Ask(client, id, Command::Release(holder)));
            }
        }
        // 数え終えたリースは、リーダーが片づける。
        if node.remaining() == 0
            && let Some(holder) = node.log().holder()
        {
            out.push(Action::Note(id, Command::Release(holder)));
        }
        out.push(Action::Note(id, Command::Noop));
    }

    /// `from` がリクエストを送る手を、宛先と届き方ごとに `out` に足す。
    fn requests(&self, state: &State, from: usize, out: &mut Vec<Action>) {
        let node = &state.nodes[from];
        // 遅らせられるメッセージは、同時に 1 つまでである。
        let deliveries: &[Delivery] = if self.delays && state.late.is_none() {
            &[Delivery::Answered, Delivery::ReplyLost, Delivery::ReplyLate, Delivery::Late]
        } else {
            &[Delivery::Answered, Delivery::ReplyLost]
        };
        // リーダーは、どのインデックスの続きからでも送れる。候補者のリクエストは 1 通りである。
        let last = if node.is_leader() { node.log().entries.len() } else { 0 };
        // フォロワーは何も送らず、どのノードも自分には送らない。
        // 送れる宛先かは、先頭(0)からのリクエストを作れるかで調べる。
        for to in NODES.into_iter().filter(|to| node.request(*to, 0).is_some()) {
            for after in 0..=last {
                for &delivery in deliveries {
                    out.push(Action::Send(from, to, after, delivery));
                }
            }
        }
    }

    /// `message` と、それへの応答を、`delivery` のとおりに運ぶ。
    fn carry(&self, state: &mut State, message: Message, delivery: Delivery) {
        if delivery == Delivery::Late {
            state.late = Some(message);
            return;
        }
        let Some(reply) = state.nodes[message.to].receive(&self.rules, &message) else { return };
        match delivery {
            Delivery::Answered => self.carry(state, reply, delivery),
            Delivery::ReplyLate => self.carry(state, reply, Delivery::Late),
            Delivery::ReplyLost | Delivery::Late => {}
        }
    }

    /// `node` に `command` を提案し、ログに追加されたら数える。追加されたかを返す。
    fn propose(&self, state: &mut State, node: usize, command: Command) -> bool {
        if !state.nodes[node].propose(&self.rules, command) {
            return false;
        }
        state.proposed += 1;
        if let Command::Grant(_) = command {
            state.grants += 1;
        }
        true
    }

    /// `client` が `node` にリクエストする。拒否されたら、何も変わらない。
    fn ask(&self, state: &mut State, client: Client, node: usize, command: Command) {
        if !self.propose(state, node, command) {
            return;
        }
        let (term, index) = state.nodes[node].log().last();
        let requester = &mut state.clients[client as usize];
        // 解放なら、コミットを待たずに手放す。取得なら、リースを数え始めて、コミットを待つ。
        if let Command::Release(_) = command {
            *requester = Requester::default();
        } else {
            let entry = Entry { term, command };
            requester.waits = Some(Pending { index, entry, remaining: self.rules.lease });
        }
    }

    /// `client` の待つ取得がコミットされていれば、成功を応答する。
    /// 待っているエントリを、どのリーダーがコミットしても、クライアントはそれを知る。
    fn answer(&self, state: &mut State, client: Client) -> Option<ObservedEvent> {
        let Pending { index, entry, remaining } = state.clients[client as usize].waits?;
        // ログのインデックスは 1 から数える。同じインデックスに、別のエントリが入ることもある。
        let has_committed = |node: &Node| {
            node.committed(&self.rules) >= index && node.log().entries[index - 1] == entry
        };
        if !state.nodes.iter().any(has_committed) {
            return None;
        }

        // 取得を書いたインデックスが、トークンになる。
        let token = Token(index as u64);
        let event = Some(Event::Acquired { client, token });
        let holds = Some(Holder { client, token });
        state.clients[client as usize] = Requester { holds, remaining, waits: None };
        Some(ObservedEvent { event, valid: state.valid(), ..ObservedEvent::default() })
    }
}
