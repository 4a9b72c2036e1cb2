//! Raft の 1 ノード。届いたメッセージを処理するだけで、いつ何が届くかは知らない。
//!
//! 規則は 1 つずつ小さな関数にしてある。規則を省くスイッチ(`rules.has`)は、それを呼ぶ側に置く。

use model_types::{Nodes, Time};

use crate::log::{Command, Entry, Log, Term};
use crate::rules::{MAX_NODES, Rule, Rules};

/// ノードの間の、リクエストか応答。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// 送ったノード
    pub from: usize,
    /// 宛先のノード
    pub to: usize,
    /// 送ったノードのターム
    pub term: Term,
    /// 中身
    pub body: Body,
}

/// リクエストと応答の中身。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// 候補者の最後のエントリの、タームとインデックスを添える
    RequestVote((Term, usize)),
    /// 直前のエントリのタームとインデックスに、その続きを添える
    AppendEntries((Term, usize), Log),
    /// 投票した
    Voted,
    /// このインデックスまで、リーダーと同じになった
    Stored(usize),
    /// 拒否した
    Refused,
}

/// Raft のノード。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    id: usize,
    // 次の 3 つは、応答する前にディスクに書く。
    term: Term,
    voted_for: Option<usize>,
    log: Log,
    // 役割は失ってよい。再起動したらフォロワーから始める。
    role: Role,
}

/// ノードの役割と、その役割の間だけ持つ状態。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    Follower,
    /// 自分に投票したノードを持つ
    Candidate(Nodes),
    Leader {
        /// フォロワーごとの、自分のログと一致すると分かっている最後のインデックス。
        /// 自分と、クラスターにいないノードの欄は、0 のままである。
        match_index: [usize; MAX_NODES],
        /// 持ち主のリースの残り時間
        remaining: Time,
    },
}

/// Raft の規則。
impl Node {
    /// 選挙タイムアウトが来たら、タームを進めて自分に投票する。
    fn become_candidate(&mut self) {
        self.term += 1;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate(Nodes::only(self.id));
    }

    // ANCHOR: vote
    /// 1 つのタームに投票する相手は、1 台だけである。
    fn can_vote_for(&self, candidate: usize) -> bool {
        self.voted_for.is_none() || self.voted_for == Some(candidate)
    }

    /// 候補者のログが、自分と同じか、より新しいか。
    fn is_up_to_date(&self, last_term: Term, last_index: usize) -> bool {
        // タプルは左から比べるので、タームが同じときだけ長さで決まる。
        (last_term, last_index) >= self.log.last()
    }
    // ANCHOR_END: vote

    // ANCHOR: terms
    /// 自分より大きいタームを見たら、それに合わせてフォロワーになる。
    fn observe_term(&mut self, term: Term) {
        if term > self.term {
            self.term = term;
            self.voted_for = None;
            self.role = Role::Follower;
        }
    }

    /// 古いタームか。リクエストなら拒否を返し、応答なら無視する。
    fn is_stale(&self, message: &Message) -> bool {
        message.term < self.term
    }
    // ANCHOR_END: terms

    // ANCHOR: commit
    /// `index` のエントリが、リーダーを含む過半数のノードにあるか。
    /// `matched` は、各フォロワーのログがどこまで一致しているかを表す。
    fn is_on_majority(index: usize, matched: &[usize], nodes: usize) -> bool {
        let followers = matched.iter().filter(|it| **it >= index).count();
        1 + followers > nodes / 2
    }

    /// 過半数にあることに加えて、これが成り立てばコミットする。
    fn is_of_current_term(&self, index: usize) -> bool {
        self.log.term_at(index) == Some(self.term)
    }
    // ANCHOR_END: commit

    /// 当選したときの、リースの残り時間。
    fn inherited_lease(&self, ttl: Time) -> Time {
        // ログからは、取得が何秒前だったかが分からない。
        if self.log.holder().is_some() { ttl } else { 0 }
    }
}

impl Node {
    /// 番号 `id` のノード。ターム 1 の選挙で、全員が 0 番のノードに投票したところから始める。
    #[must_use]
    pub fn new(id: usize) -> Node {
        let leader = Role::Leader { match_index: [0; MAX_NODES], remaining: 0 };
        let role = if id == 0 { leader } else { Role::Follower };
        Node { id, term: 1, voted_for: Some(0), log: Log::default(), role }
    }

    /// 知っているうちで最大のターム。
    #[must_use]
    pub fn term(&self) -> Term {
        self.term
    }

    /// いまのタームで投票した相手。
    #[must_use]
    pub fn voted_for(&self) -> Option<usize> {
        self.voted_for
    }

    /// 手元のログ。未コミットのエントリも含む。
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// 自分をリーダーだと思っているか。次のリーダーがすでに選ばれていることもある。
    #[must_use]
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    /// 立候補して、票を集めているところか。
    #[must_use]
    pub fn is_candidate(&self) -> bool {
        matches!(self.role, Role::Candidate(_))
    }

    /// リーダーとして数えている、リースの残り時間。リーダーでなければ 0。
    #[must_use]
    pub fn remaining(&self) -> Time {
        if let Role::Leader { remaining, .. } = self.role { remaining } else { 0 }
    }

    /// 立候補する。自分の票だけで過半数になるなら、そのまま当選する。
    pub fn campaign(&mut self, rules: &Rules) {
        self.become_candidate();
        self.count_vote(rules, self.id);
    }

    /// 候補者なら `voter` の票を数え、過半数に達したらリーダーになる。
    fn count_vote(&mut self, rules: &Rules, voter: usize) {
        let Role::Candidate(votes) = &mut self.role else { return };
        *votes = votes.with(Nodes::only(voter));
        if rules.has(Rule::MajorityVotes) && !rules.is_majority(votes.len()) {
            return;
        }
        let remaining =
            if rules.has(Rule::Recount) { self.inherited_lease(rules.lease) } else { 0 };
        self.role = Role::Leader { match_index: [0; MAX_NODES], remaining };
    }

    /// `to` へのリクエスト。候補者は票を求め、リーダーはインデックス `after` の続きを送る。
    /// 送れなければ `None`。
    #[must_use]
    pub fn request(&self, to: usize, after: usize) -> Option<Message> {
        if to == self.id {
            return None;
        }
        let body = match self.role {
            Role::Follower => return None,
            Role::Candidate(_) => Body::RequestVote(self.log.last()),
            Role::Leader { .. } => {
                let previous = (self.log.term_at(after)?, after);
                Body::AppendEntries(previous, Log { entries: self.log.entries[after..].into() })
            }
        };
        Some(Message { from: self.id, to, term: self.term, body })
    }

    /// メッセージを処理し、リクエストなら応答を返す。知らないノードからのものは捨てる。
    pub fn receive(&mut self, rules: &Rules, message: &Message) -> Option<Message> {
        // 応答にはリクエストのタームを添える。古いタームを拒否するときだけ、自分のタームにする。
        let (term, body) = match self.answer(rules, message)? {
            Ok(body) => (message.term, body),
            Err(Rule::RefuseOld) => (self.term, Body::Refused),
            Err(_) => (message.term, Body::Refused),
        };
        Some(Message { from: message.to, to: message.from, term, body })
    }

    /// メッセージを処理し、リクエストなら、応答の中身か、拒否した規則を返す。
    pub(crate) fn answer(
        &mut self,
        rules: &Rules,
        message: &Message,
    ) -> Option<Result<Body, Rule>> {
        if message.from >= rules.nodes {
            return None;
        }
        // 票は新しいタームのものとして投じるので、中身を見る前にタームを合わせる。
        self.observe_term(message.term);

        Some(match &message.body {
            // 応答には、応答を返さない。
            Body::Voted | Body::Stored(_) | Body::Refused => {
                self.on_reply(rules, message);
                return None;
            }
            // ここから下はリクエストである。古いタームのものは、種類によらず拒否する。
            _ if rules.has(Rule::RefuseOld) && self.is_stale(message) => Err(Rule::RefuseOld),
            Body::RequestVote(last) => self.vote(rules, message.from, *last),
            Body::AppendEntries(previous, rest) => self.append(rules, *previous, rest),
        })
    }

    /// 応答を、票か、レプリケーションの進み具合として数える。
    fn on_reply(&mut self, rules: &Rules, reply: &Message) {
        if rules.has(Rule::IgnoreOld) && self.is_stale(reply) {
            return;
        }
        match (&reply.body, &mut self.role) {
            (Body::Voted, _) => self.count_vote(rules, reply.from),
            (Body::Stored(index), Role::Leader { match_index, .. }) => {
                // 応答は遅れて届くことがあるので、小さい値には戻さない。
                match_index[reply.from] = match_index[reply.from].max(*index);
            }
            // 拒否と、リーダーでなくなってから届いた `Stored` は、数えない。
            _ => {}
        }
    }

    /// `RequestVote` に答える。`(term, index)` は、候補者の最後のエントリを指す。
    fn vote(
        &mut self,
        rules: &Rules,
        candidate: usize,
        (term, index): (Term, usize),
    ) -> Result<Body, Rule> {
        if rules.has(Rule::OneVote) && !self.can_vote_for(candidate) {
            return Err(Rule::OneVote);
        }
        if rules.has(Rule::UpToDate) && !self.is_up_to_date(term, index) {
            return Err(Rule::UpToDate);
        }
        self.voted_for = Some(candidate);
        Ok(Body::Voted)
    }

    /// `AppendEntries` に答える。`(term, after)` は、`rest` の直前のエントリを指す。
    fn append(
        &mut self,
        rules: &Rules,
        (term, after): (Term, usize),
        rest: &Log,
    ) -> Result<Body, Rule> {
        // ほかにリーダーがいると分かったので、同じタームの候補者も立候補を取り下げる。
        self.role = Role::Follower;
        if rules.has(Rule::MatchPrevious) && !self.log.matches(after, term) {
            return Err(Rule::MatchPrevious);
        }
        self.log.merge(after, &rest.entries);
        Ok(Body::Stored(after + rest.entries.len()))
    }

    /// リーダーとして求めたコミットインデックス。このタームにまだコミットしていなければ 0。
    #[must_use]
    pub fn committed(&self, rules: &Rules) -> usize {
        let Role::Leader { match_index, .. } = self.role else { return 0 };
        // 末尾から調べ、規則を満たす最初のインデックスを返す。その手前も一緒にコミットされる。
        for index in (1..=self.log.entries.len()).rev() {
            if rules.has(Rule::MajorityCopies)
                && !Node::is_on_majority(index, &match_index, rules.nodes)
            {
                continue;
            }
            if rules.has(Rule::OwnTerm) && !self.is_of_current_term(index) {
                continue;
            }
            return index;
        }
        0
    }

    /// リーダーとして受理できる操作なら、ログに追加する。
    /// クライアントに応答するのは、コミットのあとである。
    pub fn propose(&mut self, rules: &Rules, command: Command) -> bool {
        let Role::Leader { remaining, .. } = &mut self.role else { return false };
        // 取得はリースを数え終えているときだけ、解放は持ち主のものだけを受理する。
        match command {
            Command::Grant(_) if *remaining == 0 => *remaining = rules.lease,
            Command::Release(by) if self.log.holder() == Some(by) => *remaining = 0,
            Command::Noop => {}
            _ => return false,
        }
        self.log.entries.push(Entry { term: self.term, command });
        true
    }

    /// 時間が `ticks` だけ過ぎる。
    pub fn tick(&mut self, ticks: Time) {
        if let Role::Leader { remaining, .. } = &mut self.role {
            *remaining = remaining.saturating_sub(ticks);
        }
    }

    /// 再起動する。ディスクに書いたものだけが残る。
    pub fn restart(&mut self, rules: &Rules) {
        self.role = Role::Follower;
        if !rules.has(Rule::DurableVote) {
            self.voted_for = None;
        }
        if !rules.has(Rule::DurableLog) {
            self.log = Log::default();
        }
    }
}
