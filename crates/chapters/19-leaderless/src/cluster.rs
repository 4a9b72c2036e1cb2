//! 3 つのレプリカと、読み書きするクライアントのモデル。
//! 送信済みの書き込みは、いつ届いてもよく、届かなくてもよい。

use std::fmt;

use model_check::{Milestone, Model};
use model_types::{Nodes, Token};

use crate::replica::{Replica, Versioned, newest};
use crate::timestamp::Timestamp;

/// 行を置くレプリカの数(N)。番号は 0 から始まる。
pub const REPLICAS: usize = 3;

/// 始まる前に、すべてのレプリカにある在庫。
const FULL: u32 = 100;

/// 在庫を 1 回ずつ書くクライアント。新しい持ち主のほうが大きい。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Writer {
    /// トークン 1 の古い持ち主。初めの在庫も A が書いた
    A,
    /// トークン 2 の新しい持ち主
    B,
}

impl Writer {
    /// 古い順。
    pub const ALL: [Writer; 2] = [Writer::A, Writer::B];

    /// 書く在庫の数。
    #[must_use]
    pub fn stock(self) -> u32 {
        match self {
            Writer::A => FULL - 3,
            Writer::B => FULL - 5,
        }
    }

    /// `stock` を書いたクライアント。初めの在庫なら `None`。
    pub(crate) fn of(stock: u32) -> Option<Writer> {
        Writer::ALL.into_iter().find(|writer| writer.stock() == stock)
    }
}

impl fmt::Display for Writer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

/// 探索と筋書きが選ぶ手。届かない書き込みは、`Land` を選ばないことで表す。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// すべてのレプリカに送る。`Nodes` のレプリカにはすぐに届き、残りは遅れる
    Write(Writer, Nodes),
    /// 遅れていた書き込みが、レプリカに届く
    Land(Writer, usize),
    /// C が R 個のレプリカから読み、古い値を返したレプリカを修復する
    Read(Nodes),
}

/// 手の結果。1 つの手で複数が起き、保証はこれだけから判定する。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// 書き込みがレプリカに届いた
    Landed {
        /// 届いたレプリカ
        node: usize,
        /// 受理したか
        accepted: bool,
    },
    /// W 個のレプリカが受理し、クライアントに成功が返った
    Done(Writer),
    /// C に在庫の数が返った
    Read(u32),
}

/// 送った書き込み。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sent {
    /// 送った値
    pub write: Versioned,
    /// まだ届いていないレプリカ
    pub waiting: Nodes,
    /// 成功までに、あといくつの受理が必要か
    pub missing: usize,
}

/// レプリカの値と、送った書き込み。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// 番号の順
    pub replicas: [Replica; REPLICAS],
    /// [`Writer::ALL`] の順
    pub sent: [Option<Sent>; 2],
}

impl State {
    /// 時刻。書き込みを送るたびに 1 つ進む。
    fn time(&self) -> u64 {
        self.sent.iter().flatten().count() as u64
    }

    /// `writer` の書き込みを `node` に届ける。まだ送っていなければ `false` を返す。
    fn land(&mut self, writer: Writer, node: usize, events: &mut Vec<Event>) -> bool {
        let Some(sent) = &mut self.sent[writer as usize] else { return false };
        let accepted = self.replicas[node].write(sent.write);
        events.push(Event::Landed { node, accepted });
        sent.waiting = sent.waiting.without(Nodes::only(node));
        // 成功を返すのは、W 個目の受理の 1 回だけである。
        if accepted && sent.missing > 0 {
            sent.missing -= 1;
            if sent.missing == 0 {
                events.push(Event::Done(writer));
            }
        }
        true
    }

    /// `asked` のレプリカから読む。`asked` が空なら `false` を返す。
    fn read(&mut self, asked: Nodes, events: &mut Vec<Event>) -> bool {
        let answers: Vec<_> = asked.iter().map(|node| self.replicas[node].stored).collect();
        let Some(chosen) = newest(&answers) else { return false };
        // 読み取りのついでに、古い値を返したレプリカを修復する。
        for node in asked.iter() {
            self.replicas[node].write(chosen);
        }
        events.push(Event::Read(chosen.stock));
        true
    }
}

/// タイムスタンプのつけ方。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stamp {
    /// トークンとシーケンス番号
    Token,
    /// 送信した時刻。どのクライアントの時計も合っている
    Clock,
}

/// 読み書きの設定。
#[derive(Clone, Copy, Debug)]
pub struct Cluster {
    /// タイムスタンプのつけ方
    pub stamp: Stamp,
    /// 書き込みの成功に必要な、受理したレプリカの数(W)
    pub writes: usize,
    /// 読み取りが待つ応答の数(R)
    pub reads: usize,
}

impl Cluster {
    /// トークンで比べ、過半数に書いて過半数から読む。
    pub const QUORUM: Cluster = Cluster { stamp: Stamp::Token, writes: 2, reads: 2 };

    /// 時刻 `time` に送る、`writer` の書き込みのタイムスタンプ。`None` は初めの在庫である。
    pub(crate) fn timestamp(&self, writer: Option<Writer>, time: u64) -> Timestamp {
        let (token, counter) = match (self.stamp, writer) {
            (Stamp::Clock, _) => (Token::NONE, time),
            // 初めの在庫は A の 1 回目の書き込みなので、次の A の書き込みは 2 回目になる。
            (Stamp::Token, None) => (Token(1), 1),
            (Stamp::Token, Some(Writer::A)) => (Token(1), 2),
            (Stamp::Token, Some(Writer::B)) => (Token(2), 1),
        };
        Timestamp { token, counter }
    }
}

impl Model for Cluster {
    type State = State;
    type Action = Action;
    type Event = Event;

    fn start(&self) -> State {
        let stored = Versioned { stock: FULL, timestamp: self.timestamp(None, 0) };
        State { replicas: [Replica { stored }; REPLICAS], sent: [None; 2] }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let subsets = || Nodes::first(REPLICAS).subsets();
        // この順序は、同じ長さの反例のうち、探索がどれを先に見つけるかを決める。
        for writer in [Writer::B, Writer::A] {
            match state.sent[writer as usize] {
                None => out.extend(subsets().map(|reached| Action::Write(writer, reached))),
                Some(sent) => out.extend(sent.waiting.iter().map(|it| Action::Land(writer, it))),
            }
        }
        out.extend(subsets().filter(|asked| asked.len() == self.reads).map(Action::Read));
    }

    fn step(&self, state: &mut State, action: Action, events: &mut Vec<Event>) -> bool {
        match action {
            Action::Write(writer, reached) => {
                let timestamp = self.timestamp(Some(writer), state.time() + 1);
                let write = Versioned { stock: writer.stock(), timestamp };
                let waiting = Nodes::first(REPLICAS);
                let missing = self.writes;
                state.sent[writer as usize] = Some(Sent { write, waiting, missing });
                for node in reached.iter() {
                    state.land(writer, node, events);
                }
                true
            }
            Action::Land(writer, node) => state.land(writer, node, events),
            Action::Read(asked) => state.read(asked, events),
        }
    }

    fn progress(&self, _: &State, _: Action, after: &State, events: &[Event]) -> Vec<Milestone> {
        let both_are_done = after.sent.iter().all(|sent| sent.is_some_and(|it| it.missing == 0));
        vec![
            ("A が書けない", events.contains(&Event::Done(Writer::A))),
            ("B が書けない", events.contains(&Event::Done(Writer::B))),
            ("2 人とも書いてから読めない", both_are_done && matches!(events, [Event::Read(_)])),
        ]
    }
}
