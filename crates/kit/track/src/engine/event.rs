//! 実行の設定と、起こせること(手)と、起きたこと(出来事)。

use std::fmt;

use super::cause::Failure;
use crate::api::io::{Call, Order, Verb};
use crate::api::protocol::{Ms, Name, Reply, Request, Role};

/// 実行の間ずっと変わらない設定。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Setup {
    /// リース期間。タイムアウトや故障の長さも、これに比例させる
    pub ttl: Ms,
    /// ワーカーの時計の進む速さ(%)
    pub worker_clock: u64,
    /// ロックサーバーの時計の進む速さ(%)。1 以上である
    pub lock_clock: u64,
    /// この時刻までに、すべての注文が終わらなければならない
    pub limit: Ms,
    /// 取得を拒否されたワーカーを、ロックが空くまで待たせるか。
    /// 結果の同じ問い合わせを省いて、探索を速くする。
    pub skips_polls: bool,
    /// 在庫の足りない注文を、キャンセルしてよいか。そうなら、モニターは `ledger.rs` の帳簿もつける
    pub may_refuse: bool,
    /// 人の書いた筋書きの実行か。巻き戻しも起こせるので、応答だけでは在庫を追えない。
    /// そこで、在庫が変わりうるたびにストアを読み、[`Event::stock`] に控える。
    pub is_scripted: bool,
}

impl Setup {
    /// 本の話の設定。リース期間は 10 秒で、時計は正確である。
    pub const STORY: Setup = Setup::leasing(10_000);

    /// リース期間が `ttl` で、時計が正確な設定。注文は、リース期間の 60 倍まで待つ。
    pub const fn leasing(ttl: Ms) -> Setup {
        Setup {
            ttl,
            worker_clock: 100,
            lock_clock: 100,
            limit: 60 * ttl,
            skips_polls: false,
            may_refuse: false,
            is_scripted: false,
        }
    }

    /// 応答のないリクエストを、ワーカーがあきらめるまでの時間。リース期間の 3 割である。
    pub const fn timeout(self) -> Ms {
        self.ttl * 3 / 10
    }

    /// 本の話の、`client` が受け持つ 1 箱の注文。同じ ID は、同じ注文を表す。
    /// A は 3 個、B は 5 個で、検品にはリース期間の 2 割かかる。
    pub const fn order(self, client: Client) -> Order {
        let (id, quantity) = match client {
            Client::A => (41, 3),
            Client::B => (42, 5),
            Client::Twin => (43, 2),
            Client::C | Client::Admin => (44, 2),
        };
        Order { id, quantity, boxes: 1, inspection: self.ttl / 5 }
    }
}

/// リクエストを送るプロセス。時系列の図では、1 本のレーンになる。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs)]
pub enum Client {
    A,
    /// A と同じ名前で動く、2 つ目のプロセス。`A'` と書く
    Twin,
    B,
    C,
    /// サーバーを再起動したり、最後に在庫を調べたりする管理者
    Admin,
}

impl Client {
    /// すべてのクライアント。添字は `client as usize` である。
    pub const ALL: [Client; 5] = [Client::A, Client::Twin, Client::B, Client::C, Client::Admin];

    /// ワーカーに渡す名前。`A'` には、A と同じ名前を渡す。
    pub fn name(self) -> Name {
        Name::new(self.label().trim_end_matches('\''))
    }

    /// 文と図の中での呼び名。
    pub fn label(self) -> &'static str {
        match self {
            Client::A => "A",
            Client::Twin => "A'",
            Client::B => "B",
            Client::C => "C",
            Client::Admin => "管理者",
        }
    }
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.label())
    }
}

/// これからワーカーに届く注文。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Job {
    /// 受け持つワーカー。前の注文を処理していれば、それを終えてから始める
    pub client: Client,
    /// 届く時刻
    pub at: Ms,
    /// 注文
    pub order: Order,
}

/// 1 手。いまの状態で起こせない手は、何も変えない。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Move {
    /// ワーカーを起動して、注文を渡す
    Start(Client, Order),
    /// ワーカーが、次の呼び出しをする。届き方が意味を持つのは、ネットワークを通る呼び出しだけである
    Call(Client, Delivery),
    /// ワーカーのコードを通さずに、リクエストを送る。ワーカーのないステップと、管理者が使う
    Send(Client, Request, Delivery),
    /// 途中で滞っているリクエストのうち、古いほうから数えてこの番号のものが届く
    Land(usize),
    /// プロセスが止まる
    Pause(Client),
    /// 止まっていたプロセスが動き出す
    Resume(Client),
    /// プロセスが落ちる。2 つ目のクライアントがあれば、同じ注文が少しあとでそこに届く
    Crash(Client, Option<Client>),
    /// リース期間の 2 倍の間、ロックサーバーにリクエストが届かなくなる
    Cut(Client),
    /// サーバーが落ちて、起動し直す
    Restart(Restart),
    /// この時刻まで、時間が過ぎる
    WaitUntil(Ms),
    /// 時計の指す時刻が、このミリ秒だけ飛ぶ。負なら戻る
    StepClock(Clock, i64),
    /// 期限までに注文が終わらないので、実行を打ち切る
    GiveUp(Client),
    /// 在庫を読んで帳簿を突き合わせ、実行を終える
    Audit,
}

/// リクエストと応答の届き方。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delivery {
    /// どちらもすぐに届く
    Prompt,
    /// 実行されるが、応答は失われる
    ReplyLost,
    /// 実行され、応答はこの時間だけ遅れて届く
    ReplyLate(Ms),
    /// 実行され、応答はこの時間だけ遅れる。送った側は、その前にタイムアウトする
    ReplyTooLate(Ms),
    /// リクエストが失われる
    Dropped,
    /// リクエストが途中で滞る。送った側はタイムアウトするが、あとで [`Move::Land`] で届く
    Held,
    /// 滞っていたリクエストが届いた。応答は誰も聞いていない
    Landed,
    /// 実行の途中でサーバーが落ちて、起動し直す
    Interrupted(Restart),
}

impl Delivery {
    /// リクエストが、相手に届くか。
    pub fn arrives(self) -> bool {
        !matches!(self, Delivery::Dropped | Delivery::Held)
    }

    /// 送った側に、応答が届くか。
    pub fn is_heard(self) -> bool {
        matches!(self, Delivery::Prompt | Delivery::ReplyLate(_))
    }
}

/// サーバーの再起動。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Restart {
    /// どのサーバーか
    pub role: Role,
    /// ディスクから失われるもの
    pub loss: Loss,
    /// 最後のリクエストか起動の途中で落ちたなら、そのうち済んでいたディスクの操作の数
    pub operations: Option<u8>,
    /// リース期間の設定を変えるなら、その値
    pub ttl: Option<Ms>,
}

impl Restart {
    /// リクエストの合間に落ちて、同じ設定で起動し直す。
    pub const fn of(role: Role, loss: Loss) -> Restart {
        Restart { role, loss, operations: None, ttl: None }
    }
}

/// 再起動で、ディスクから失われるもの。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Loss {
    /// `kill -9`。追記した記録は、OS のキャッシュに残る
    Nothing,
    /// 電源断。`fsync` していない記録を失う
    Unsynced,
    /// 遅れたレプリカやバックアップへの切り替え。最後のこの件数の記録を失う
    Latest(usize),
}

/// 時計の持ち主。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum Clock {
    Worker(Client),
    Lock,
}

/// 起きたこと。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// 実行を始めてからの時間
    pub at: Ms,
    /// 誰の出来事か
    pub client: Client,
    /// どの注文のための出来事か
    pub order: Option<Order>,
    /// 何が起きたか
    pub what: EventKind,
    /// 直後にストアから読んだ在庫。[`Setup::is_scripted`] の実行の、書き込みと再起動にだけある
    pub stock: Option<u64>,
}

impl Event {
    /// 呼び出しの出来事なら、その呼び出しと結果。
    pub fn exchange(&self) -> Option<Exchange> {
        match self.what {
            EventKind::Exchanged(exchange) => Some(exchange),
            _ => None,
        }
    }

    /// 種類が `verb` の呼び出しか。
    pub fn is_call(&self, verb: Verb) -> bool {
        self.exchange().is_some_and(|it| it.call.verb() == verb)
    }
}

/// 出来事の種類。
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// ワーカーが起動した
    Started,
    /// 呼び出しと、その結果
    Exchanged(Exchange),
    /// プロセスが止まった
    Paused,
    /// プロセスが動き出した
    Resumed,
    /// プロセスが落ちた
    Crashed,
    /// ワーカーが注文を終えた
    Finished,
    /// サーバーが起動し直した
    Restarted(Restart),
    /// 時計が飛んだ
    ClockStepped(Clock, i64),
    /// 注文が終わらないまま、期限が来た
    Overdue,
    /// 最後に読んだ在庫は、この数だった
    Audited(u64),
    /// プログラムがパニックするなどして、実行を続けられない。わけを述べる文を持つ
    Failed(Failure),
}

/// 1 回の呼び出しと、その結果。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// 呼び出し
    pub call: Call,
    /// 相手の応答。実行されなかったか、応答の前に相手が落ちたなら `None`
    pub reply: Option<Reply>,
    /// 届き方
    pub delivery: Delivery,
}

impl Exchange {
    /// 取得を試みて、使用中か拒否の応答を聞いたか。
    pub fn is_turned_away(self) -> bool {
        let is_refusal = matches!(self.reply, Some(Reply::Busy { .. } | Reply::Refused));
        self.call.verb() == Verb::Acquire && is_refusal && self.delivery.is_heard()
    }
}
