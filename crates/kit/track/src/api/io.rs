//! ワーカーにできることのすべて。
//!
//! どの操作にも `.await` をつける。ワーカーは `.await` のたびに判定へ制御を返すので、判定は、
//! どの 2 つの操作の間にも故障を入れられる。非同期のランタイムもスレッドも使わない。

use std::cell::Cell;
use std::fmt;
use std::future::poll_fn;
use std::rc::Rc;
use std::str::FromStr;
use std::task::Poll;

use crate::api::protocol::{Malformed, Ms, Name, Reply, Request, parse};
use crate::runtime::call_site;

/// ワーカーが処理する注文。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    /// 注文の ID。1 以上で、同じ注文がもう一度届いたときも変わらない
    pub id: u64,
    /// 在庫から引いて、出荷する個数
    pub quantity: u64,
    /// 検品する箱の数
    pub boxes: u64,
    /// 1 箱の検品にかかる時間。ワーカーの時計で測っても、これを超えない
    pub inspection: Ms,
}

/// ワーカーの外の世界。
pub struct Io(pub(crate) Rc<Mailbox>);

/// ワーカーと、それを動かす側の受け渡し。
#[derive(Default)]
pub(crate) struct Mailbox {
    /// ワーカーが答えを待っている呼び出し
    pub(crate) call: Cell<Option<Call>>,
    /// まだワーカーが受け取っていない答え。内側の `None` はタイムアウトである
    pub(crate) answer: Cell<Option<Option<Reply>>>,
}

impl Io {
    /// サーバーにリクエストを送り、応答を待つ。
    /// `None` はタイムアウトで、サーバーが実行したかどうかは分からない。
    #[track_caller]
    pub fn ask(&mut self, request: Request) -> impl Future<Output = Option<Reply>> {
        self.call(Call::Ask(request), |answer| answer)
    }

    /// 1 箱を検品する。検品機は 1 台しかないので、ロックを持っている間に使う。
    #[track_caller]
    pub fn inspect(&mut self) -> impl Future<Output = ()> {
        self.call(Call::Inspect, drop)
    }

    /// 倉庫に `quantity` 個の出荷を依頼する。
    /// `false` はタイムアウトで、出荷されたかどうかは分からない。
    ///
    /// `key` を添えると、倉庫は同じキーの 2 回目からの依頼を無視する。
    #[track_caller]
    pub fn ship(&mut self, quantity: u64, key: Option<u64>) -> impl Future<Output = bool> {
        self.call(Call::Ship { quantity, key }, |answer| answer.is_some())
    }

    /// 少なくとも `duration` ミリ秒待つ。
    #[track_caller]
    pub fn sleep(&mut self, duration: Ms) -> impl Future<Output = ()> {
        self.call(Call::Sleep(duration), drop)
    }

    /// このワーカーの単調時計。戻ることはないが、0 の時点はプロセスごとに違う。
    #[track_caller]
    pub fn now(&mut self) -> impl Future<Output = Ms> {
        self.call(Call::Now, number)
    }

    /// `A` から `A-7` のような名前を作る。呼ぶたびに、どのプロセスのものとも違う名前になる。
    #[track_caller]
    pub fn unique(&mut self, name: Name) -> impl Future<Output = Name> {
        self.call(Call::Random, move |answer| {
            // 数をつけても名前の長さの上限に収まるように、元の名前は 3 文字までにする。
            Name::new(&format!("{:.3}-{}", name.as_str(), number(answer)))
        })
    }

    /// `call` を出して止まり、答えが届いたら `convert` にかけて返す。
    #[track_caller]
    fn call<T>(&self, call: Call, convert: impl Fn(Option<Reply>) -> T) -> impl Future<Output = T> {
        call_site::tell_caller();
        // 1 回目のポーリングでは呼び出しを置いて止まり、答えが置かれたあとの 2 回目で進む。
        poll_fn(move |_| {
            if let Some(answer) = self.0.answer.take() {
                return Poll::Ready(convert(answer));
            }
            self.0.call.set(Some(call));
            Poll::Pending
        })
    }
}

/// 時計と乱数の答えに入っている数。
/// 判定はどちらにも必ず [`Reply::Value`] で答えるので、0 で代えることは起きない。
fn number(answer: Option<Reply>) -> u64 {
    match answer {
        Some(Reply::Value(number)) => number,
        _ => 0,
    }
}

/// [`Io`] の 1 回の呼び出し。ほかの言語のワーカーは、これを 1 行ずつ判定に送る。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// [`Io::ask`]
    Ask(Request),
    /// [`Io::inspect`]
    Inspect,
    /// [`Io::ship`]
    Ship {
        /// 出荷する個数
        quantity: u64,
        /// 倉庫が、同じ依頼を見分けるためのキー
        key: Option<u64>,
    },
    /// [`Io::sleep`]
    Sleep(Ms),
    /// [`Io::now`]
    Now,
    /// [`Io::unique`] が、名前につける数を求める
    Random,
}

/// 呼び出しの種類。ステップが進んでも同じ場所を指せるように、`REGISTER` は読み取り、
/// `APPLY` は書き込みとする。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum Verb {
    Acquire,
    Renew,
    Release,
    Read,
    Write,
    Inspect,
    Ship,
    Sleep,
    Now,
    Random,
}

impl Call {
    /// この呼び出しの種類。
    pub fn verb(self) -> Verb {
        match self {
            Call::Ask(Request::Acquire { .. }) => Verb::Acquire,
            Call::Ask(Request::Renew { .. }) => Verb::Renew,
            Call::Ask(Request::Release { .. }) => Verb::Release,
            Call::Ask(Request::Read | Request::Register { .. }) => Verb::Read,
            Call::Ask(Request::Write { .. } | Request::Apply { .. }) => Verb::Write,
            Call::Inspect => Verb::Inspect,
            Call::Ship { .. } => Verb::Ship,
            Call::Sleep(_) => Verb::Sleep,
            Call::Now => Verb::Now,
            Call::Random => Verb::Random,
        }
    }

    /// ネットワークを通る呼び出しか。
    pub fn is_message(self) -> bool {
        matches!(self, Call::Ask(_) | Call::Ship { .. })
    }
}

impl FromStr for Call {
    type Err = Malformed;

    fn from_str(line: &str) -> Result<Call, Malformed> {
        Ok(match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["INSPECT"] => Call::Inspect,
            ["SHIP", quantity] => Call::Ship { quantity: parse(quantity)?, key: None },
            ["SHIP", quantity, key] => {
                Call::Ship { quantity: parse(quantity)?, key: Some(parse(key)?) }
            }
            ["SLEEP", duration] => Call::Sleep(parse(duration)?),
            ["NOW"] => Call::Now,
            ["RANDOM"] => Call::Random,
            _ => Call::Ask(line.parse()?),
        })
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Ask(request) => request.fmt(f),
            Call::Inspect => write!(f, "INSPECT"),
            Call::Ship { quantity, key: None } => write!(f, "SHIP {quantity}"),
            Call::Ship { quantity, key: Some(key) } => write!(f, "SHIP {quantity} {key}"),
            Call::Sleep(duration) => write!(f, "SLEEP {duration}"),
            Call::Now => write!(f, "NOW"),
            Call::Random => write!(f, "RANDOM"),
        }
    }
}
