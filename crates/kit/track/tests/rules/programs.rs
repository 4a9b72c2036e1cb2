//! ステップ 9 の解答と、そこに誤りを 1 つだけ入れたプログラム。

// `track` は読者のプロジェクトにコピーされるので、テストのためでも、章のクレートには依存できない。
#[path = "../../../../chapters/restart/src/lock.rs"]
mod lock;
#[path = "../../../../chapters/idempotency/src/store.rs"]
mod store;
#[path = "../../../../chapters/idempotency/src/worker.rs"]
mod worker;

use track::engine::{Input, Instance, Output, Subject};
use track::{Call, Order, Program, Reply, Request};

/// ステップ 9 の解答。
pub const RIGHT: Program = track::program!(lock::Lock, store::Store, worker::run);

/// 解答のサーバーかワーカーの 1 つ。
pub struct Part {
    inner: Box<dyn Instance>,
    /// これまでに受けた入力の数
    pub age: usize,
    /// ワーカーなら、その注文
    pub order: Option<Order>,
    /// ワーカーなら、答えを待っている呼び出し
    pub call: Option<Call>,
    /// 誤りが、数を覚えておくところ
    pub memo: u64,
}

impl Part {
    /// 解答に `input` を渡す。
    pub fn feed(&mut self, input: &Input) -> Output {
        self.inner.feed(input)
    }

    /// 解答のサーバーに、時刻 `now` の `request` を渡す。
    pub fn serve(&mut self, now: u64, request: Request) -> Output {
        self.feed(&Input::Request { now, request })
    }

    /// 解答のワーカーに、`reply` が届いたと思わせる。
    pub fn hear(&mut self, reply: Reply) -> Output {
        self.feed(&Input::Answer(Some(reply)))
    }
}

/// 解答の入力か出力を書き換えたプログラム。関数が `None` を返す入力は、そのまま解答に渡す。
#[derive(Clone, Copy)]
pub struct Wrong(pub fn(&mut Part, &Input) -> Option<Output>);

impl Subject for Wrong {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        let order = if let Input::Start { order, .. } = first { Some(*order) } else { None };
        let part = Part { inner: RIGHT.instance(first)?, age: 0, order, call: None, memo: 0 };
        Ok(Box::new(Running(*self, part)))
    }
}

struct Running(Wrong, Part);

impl Instance for Running {
    fn feed(&mut self, input: &Input) -> Output {
        let Running(Wrong(mistake), part) = self;
        let output = mistake(part, input).unwrap_or_else(|| part.feed(input));
        part.age += 1;
        if let Output::Call { call, .. } = output {
            part.call = Some(call);
        }
        output
    }
}

/// ディスクを操作せずに返す応答。
pub fn reply(reply: Reply) -> Output {
    Output::Reply { reply, operations: Vec::new() }
}
