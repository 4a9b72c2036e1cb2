//! 本文のワーカーが倉庫に添えるキーだけを差し替えて、エンジンで動かす。

use chart::Status;
use pinning::{RunCell, RunTable};
use track::engine::Client::{A, B};
use track::engine::{Delivery, Input, Instance, Move, Output, Run, Setup, Subject};
use track::{Call, Order, Request, Token, Verb};
use track_chart::{View, draw};

use crate::PROGRAM;

/// キーの材料にできるもの。
#[derive(Default)]
struct Attempt {
    /// ワーカーの名前の、最初の文字のコード
    name: u64,
    token: Token,
    order: u64,
    quantity: u64,
    /// このワーカーの、何回目の依頼か
    nth: u64,
}

/// キーの作り方。
#[derive(Clone, Copy)]
struct Key(fn(&Attempt) -> u64);

/// 表の行。2 つの値からなるキーは、100 未満の値を下 2 桁に置いて、1 つの数にする。
const KEYS: [(&str, Key); 5] = [
    // 乱数の代わりに、二度と同じにならない数を使う。
    ("送るたびに作る乱数", Key(|it| it.token * 100 + it.nth)),
    ("ワーカー名と注文の ID", Key(|it| it.name * 100 + it.order)),
    ("トークンと注文の ID", Key(|it| it.token * 100 + it.order)),
    ("依頼の内容(個数)", Key(|it| it.quantity)),
    ("注文の ID", Key(|it| it.order)),
];

impl Subject for Key {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        let inner = PROGRAM.instance(first)?;
        // 包むのはワーカーだけで、ロックとストアはそのまま動かす。
        let Input::Start { name, order: Order { id: order, quantity, .. } } = *first else {
            return Ok(inner);
        };
        let name = name.as_str().as_bytes()[0].into();
        let attempt = Attempt { name, order, quantity, ..Attempt::default() };
        Ok(Box::new(Rekeyed { inner, key: *self, attempt }))
    }
}

/// 本文のワーカーを包み、出荷の依頼のキーだけを書き換える。
struct Rekeyed {
    inner: Box<dyn Instance>,
    key: Key,
    attempt: Attempt,
}

impl Instance for Rekeyed {
    fn feed(&mut self, input: &Input) -> Output {
        let mut output = self.inner.feed(input);
        let Output::Call(call) = &mut output else { return output };
        match call {
            // 出荷の依頼にトークンはないので、その前の書き込みから控えておく。
            Call::Ask(Request::Apply { token, .. }) => self.attempt.token = *token,
            Call::Ship { key, .. } => {
                self.attempt.nth += 1;
                let Key(make) = self.key;
                *key = Some(make(&self.attempt));
            }
            _ => {}
        }
        output
    }
}

/// A が出荷を依頼する直前から、2 つ目の依頼を終えるまでの筋書き。
type Script = fn(&mut Run);

/// 表の列。
const CASES: [(&str, Script); 3] =
    [("A がリトライする", retry), ("B が引き継ぐ", take_over), ("同じ個数の別の注文", order_again)];

/// 出荷の応答が失われ、A が依頼し直す。
fn retry(run: &mut Run) {
    run.play(Move::Call(A, Delivery::ReplyLost));
    run.until_after(A, Verb::Ship);
}

/// A が出荷の直後に落ち、B が同じ注文をやり直す。
fn take_over(run: &mut Run) {
    run.until_after(A, Verb::Ship);
    run.play(Move::Crash(A, None));
    run.start_with(B, Setup::STORY.order(A));
    run.until_after(B, Verb::Ship);
}

/// A が終えたあとで、B が同じ個数の別の注文を処理する。
fn order_again(run: &mut Run) {
    run.settle();
    // A の注文と違うのは、ID だけである。
    run.start_with(B, Order { id: 42, ..Setup::STORY.order(A) });
    run.until_after(B, Verb::Ship);
}

/// 作り方ごとに、2 つ目の依頼がどうなるかの表。
pub fn table() -> RunTable {
    let mut header = vec!["キーの材料".to_owned()];
    header.extend(CASES.map(|(case, _)| case.to_owned()));
    let mut rows = Vec::new();
    for (name, key) in KEYS {
        let mut cells = vec![RunCell::text(name)];
        for (case, script) in CASES {
            cells.push(cell(&format!("キーの材料が「{name}」のとき: {case}"), key, script));
        }
        rows.push(cells);
    }
    RunTable { header, rows }
}

/// `key` で `script` を実行し、出荷した個数を注文と比べる。
fn cell(title: &str, key: Key, script: Script) -> RunCell {
    let mut run = Run::new(&key, Setup::STORY, &[]);
    run.start(A);
    run.until_before(A, Verb::Ship);
    script(&mut run);
    run.play(Move::Audit);

    // 注文された個数は、正しい在庫が初めから減った分である。
    let monitor = run.world().monitor();
    let shipped = monitor.shipped();
    let ordered = track::INITIAL_STOCK - monitor.right_stock();
    if shipped == ordered {
        return RunCell::text(Status::Safe.cell("注文どおり"));
    }

    // 出荷が合わない実行には、図をつける。
    let view = View { verbs: &[Verb::Write, Verb::Ship], ..View::STOCK.without_tokens() };
    let timeline = draw(&run.trace(title), view);
    RunCell::run(true, if shipped > ordered { "二重に出荷" } else { "出荷漏れ" }, timeline)
}
