//! 読者がページに書いた関数をストアにして、ステップ 4 か 5 の判定にかける。
//!
//! ここは読者のコードと同じ Worker で動くので、読者のコードは結果を偽れる。
//! そこで結果は数だけの [`Report`] にし、HTML はページの側で `verdict.rs` が作る。

use serde::{Deserialize, Serialize};
use track::engine::{Input, Instance, Output, Subject, Trace};
use track::judge::{STEPS, Step};
use track::{Call, Program, Reply, Request, Role, Token};

/// 読者の書いたストア。
pub trait Store {
    /// トークンを添えて在庫を読む。拒否されたら `None` を返す。ステップ 4 では呼ばない。
    fn read(&mut self, token: Token) -> Option<u64>;
    /// 書き込みを渡し、受理されたかを返す。
    fn write(&mut self, token: Token, value: u64) -> bool;
    /// いまの在庫。
    fn stock(&self) -> u64;
    /// 変数 `max` の値。不合格の説明に添えるだけで、読者はこの変数を使わなくてもよい。
    fn max(&self) -> Option<u64>;
}

/// 欄の課題。
#[derive(Clone, Copy)]
pub struct Task {
    pub(super) step: &'static Step,
    /// ステップの解答。読者のストアは、このロックとワーカーで試す
    pub(super) program: &'static Program,
}

impl Task {
    /// 表紙の課題。`write` を書く。
    pub const WRITE: Task = Task { step: &STEPS[3], program: &fencing::PROGRAM };
    /// 第 5 章の課題。`read` も書く。
    pub const READ: Task = Task { step: &STEPS[4], program: &read_modify_write::PROGRAM };
}

/// 判定で起きたこと。ページに HTML を持ち込めるようになるので、文字列を足してはいけない。
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Report {
    /// 試した呼び出しの列の数と、実行の数
    Passed(usize, usize),
    /// 初めの在庫と、不合格の実行の呼び出し
    Failed(u64, Vec<Entry>),
}

/// 読者の関数の 1 回の呼び出しと、そのあとの変数。
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) token: Token,
    /// `write` に渡した値。`read` では `None`
    pub(super) value: Option<u64>,
    /// 読めた値か、受理された値。拒否されたら `None`
    pub(super) result: Option<u64>,
    pub(super) stock: u64,
    pub(super) max: Option<u64>,
}

impl Entry {
    /// この呼び出しに当たるリクエスト。
    pub(super) fn request(&self) -> Request {
        match self.value {
            Some(value) => Request::Write { token: self.token, value },
            None => Request::Register { token: self.token },
        }
    }
}

/// `open` が作るストアを判定し、[`verdict`](super::verdict()) に渡す JSON を返す。
/// `open` は、呼ぶたびに初めの状態のストアを返す。
pub fn judge(task: Task, open: &dyn Fn() -> Box<dyn Store>) -> String {
    let report = match task.step.check(&WithStore { task, open }) {
        Ok(coverage) => Report::Passed(coverage.sequences, coverage.runs + coverage.walks),
        Err(verdict) => record(&verdict.trace, open()),
    };
    // 数だけなので、JSON にするのに失敗することはない。
    serde_json::to_string(&report).unwrap_or_default()
}

/// 不合格の `trace` の呼び出しを `store` で繰り返し、変数の移り変わりも控える。
fn record(trace: &Trace, mut store: Box<dyn Store>) -> Report {
    let initial = store.stock();
    let mut entries = Vec::new();
    for (_, request) in arrivals(trace) {
        let (token, value) = (request.token().unwrap_or_default(), request.value());
        let result = match value {
            Some(value) => store.write(token, value).then_some(value),
            None => store.read(token),
        };
        entries.push(Entry { token, value, result, stock: store.stock(), max: store.max() });
    }
    Report::Failed(initial, entries)
}

/// 読者の関数に届いたリクエストと、その出来事の添字。
pub(super) fn arrivals(trace: &Trace) -> Vec<(usize, Request)> {
    let mut arrivals = Vec::new();
    for (index, event) in trace.events.iter().enumerate() {
        if let Some(exchange) = event.exchange()
            && let Call::Ask(request) = exchange.call
            && matches!(request, Request::Register { .. } | Request::Write { .. })
            && exchange.delivery.arrives()
        {
            arrivals.push((index, request));
        }
    }
    arrivals
}

/// 解答のプログラムの、ストアだけを替えたもの。
pub(super) struct WithStore<'a> {
    pub(super) task: Task,
    pub(super) open: &'a dyn Fn() -> Box<dyn Store>,
}

impl Subject for WithStore<'_> {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        match first {
            Input::Boot { role: Role::Store, .. } => {
                Ok(Box::new(Server { store: (self.open)(), max: 0 }))
            }
            _ => self.task.program.instance(first),
        }
    }
}

/// 読者のストアに、プロトコルを話させる。
struct Server {
    store: Box<dyn Store>,
    /// 受理された最大のトークン。`STALE` に添える数は、読者には求めない
    max: Token,
}

impl Instance for Server {
    fn feed(&mut self, input: &Input) -> Output {
        let reply = match *input {
            Input::Request { request, .. } => self.handle(request),
            _ => Reply::Ok,
        };
        Output::Reply { reply, operations: Vec::new() }
    }
}

impl Server {
    fn handle(&mut self, request: Request) -> Reply {
        let Some(token) = request.token() else { return Reply::Value(self.store.stock()) };
        let accepted = match request.value() {
            Some(value) => self.store.write(token, value).then_some(Reply::Ok),
            None => self.store.read(token).map(Reply::Value),
        };
        let Some(reply) = accepted else { return Reply::Stale { max: self.max } };
        self.max = self.max.max(token);
        reply
    }
}
