//! 読者がページに書いた関数をストアにして、ステップ 4 の判定にかける。
//!
//! 合否を決めるのは判定である。ここでは不合格の実行を、読者の書いた `true` と `false` の言葉に直す。

use serde::Serialize;
use track::engine::{Input, Instance, Output, Story, Subject, What};
use track::judge::STEPS;
use track::{Call, Disk, Reply, Request, Role, Token};
use track_chart::{View, draw};

use super::acts::{overtake, recovery};
use super::board::Board;

/// 不合格のときに見せる、呼び出しの数の上限。
const SHOWN_CALLS: usize = 4;

/// 読者の書いたストア。
pub trait Store {
    /// 書き込みを渡し、受理されたかを返す。
    fn write(&mut self, token: Token, value: u64) -> bool;
    /// いまの在庫。
    fn stock(&self) -> u64;
    /// 変数 `max` の値。不合格の説明に添えるだけで、読者はこの変数を使わなくてもよい。
    fn max(&self) -> Option<u64>;
}

/// 判定の結果。どの文字列も HTML である。
#[derive(Debug, Serialize)]
pub struct Judgement {
    /// ステップ 4 の判定に通ったか
    pub passed: bool,
    /// 何が起きたかを述べる文
    pub sentence: String,
    /// 合格なら試したこと、不合格なら誤るまでの呼び出し
    pub detail: String,
    /// 実行の図。図にしても誤りが見えないときは、空である
    pub figure: String,
}

/// `open` が作るストアを判定する。`open` は、呼ぶたびに初めの状態のストアを返す。
pub fn judge(open: &dyn Fn() -> Box<dyn Store>) -> Judgement {
    let subject = WithStore(open);
    let coverage = match STEPS[3].check(&subject) {
        Ok(coverage) => coverage,
        Err(verdict) => return explain(verdict.story, open()),
    };
    let mut board = Board::fenced(&subject);
    overtake(&mut board);
    board.resume_a();
    Judgement {
        passed: true,
        sentence: recovery(&board),
        detail: format!(
            "<p>判定は、この関数で、呼び出しの並べ方を {} 通りと、\
             A か B を止めたり書き込みを捨てたりする実行を {} 通り試した。</p>",
            coverage.sequences,
            coverage.runs + coverage.walks
        ),
        figure: figure(&board.run.story("この関数で、同じ場面を実行する")),
    }
}

/// 第 4 章のプログラムの、ストアだけを替えたもの。
struct WithStore<'a>(&'a dyn Fn() -> Box<dyn Store>);

impl Subject for WithStore<'_> {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        match first {
            Input::Boot { role: Role::Store, .. } => {
                Ok(Box::new(Server { store: self.0(), max: 0 }))
            }
            _ => fencing::PROGRAM.instance(first),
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
            Input::Request { request: Request::Read, .. } => Reply::Value(self.store.stock()),
            Input::Request { request: Request::Write { token, value }, .. } => {
                self.write(token, value)
            }
            _ => Reply::Ok,
        };
        Output::Reply { reply, operations: Vec::new() }
    }
}

impl Server {
    fn write(&mut self, token: Token, value: u64) -> Reply {
        if !self.store.write(token, value) {
            return Reply::Stale { max: self.max };
        }
        self.max = self.max.max(token);
        Reply::Ok
    }
}

/// 不合格の `story` の書き込みを、`store` と第 4 章のストアに順に渡し、初めて食い違ったところを述べる。
fn explain(mut story: Story, mut store: Box<dyn Store>) -> Judgement {
    let mut model = fencing::store::Store::new(Disk::default());
    let mut calls = Vec::new();
    let mut max = 0;
    for (index, token, value) in arrived_writes(&story) {
        let is_accepted = store.write(token, value);
        let should_accept = model.handle(Request::Write { token, value }) == Reply::Ok;
        let stock = store.stock();
        let kept = store.max().map(|max| format!(", max={max}")).unwrap_or_default();
        calls.push(format!("write({token}, {value}) → {is_accepted}\n  // stock={stock}{kept}"));

        if is_accepted != should_accept {
            story.events.truncate(index + 1);
            // ストアだけを試した実行には、図に描くワーカーがいない。
            let has_workers = story.events.iter().any(|event| event.what == What::Started);
            let drawn = if has_workers { figure(&story) } else { String::new() };
            return failure(wrong_answer(token, max), &calls, drawn);
        }
        if model.handle(Request::Read) != Reply::Value(stock) {
            return failure(wrong_stock(is_accepted, value, stock), &calls, String::new());
        }
        max = max.max(token);
    }
    let sentence = "同じ順に呼び出しても、結果が変わった。\
                    乱数や時刻、グローバルなオブジェクトに頼らずに書く。";
    failure(sentence.to_owned(), &[], String::new())
}

/// ストアに届いた書き込みの、出来事の添字とトークンと値。
fn arrived_writes(story: &Story) -> Vec<(usize, Token, u64)> {
    let mut writes = Vec::new();
    for (index, event) in story.events.iter().enumerate() {
        if let Some(exchange) = event.exchange()
            && let Call::Ask(Request::Write { token, value }) = exchange.call
            && exchange.delivery.arrives()
        {
            writes.push((index, token, value));
        }
    }
    writes
}

/// `max` まで受理したストアが、`token` への答えを誤ったことを述べる文。
fn wrong_answer(token: Token, max: Token) -> String {
    if token < max {
        return format!(
            "トークン {max} を受理したあとで、それより古いトークン {token} の書き込みにも \
             <code>true</code> を返した。"
        );
    }
    let refused = if max == 0 {
        format!("最初の書き込み(トークン {token})に")
    } else if token == max {
        format!(
            "持ち主は同じトークンで何度でも書いてよいのに、トークン {token} の 2 回目の書き込みに"
        )
    } else {
        format!("受理済みの {max} より新しい、トークン {token} の書き込みに")
    };
    format!("{refused} <code>false</code> を返した。")
}

/// 答えは正しいが、在庫を `stock` にしてしまったことを述べる文。
fn wrong_stock(is_accepted: bool, value: u64, stock: u64) -> String {
    if is_accepted {
        return format!(
            "<code>true</code> を返したのに、<code>stock</code> が {value} ではなく {stock} である。"
        );
    }
    format!("<code>false</code> を返したのに、<code>stock</code> を {stock} に書き換えた。")
}

/// 最後の呼び出しが誤りだった、不合格の結果。
fn failure(sentence: String, calls: &[String], figure: String) -> Judgement {
    let skipped = calls.len().saturating_sub(SHOWN_CALLS);
    let mut lines = calls[skipped..].join("\n");
    if skipped > 0 {
        lines = format!("// この前に {skipped} 回の呼び出しがある\n{lines}");
    }
    let detail = if calls.is_empty() { lines } else { format!("<pre>{lines}</pre>") };
    Judgement { passed: false, sentence, detail, figure }
}

/// `story` の、横の図と縦の図。どちらを見せるかは、ページの幅で決まる。
fn figure(story: &Story) -> String {
    let timeline = draw(story, View::PLAIN);
    format!(
        "<figure><div class=\"tl-forms\"><div class=\"tl-scroll\">{}</div>{}</div></figure>",
        timeline.horizontal(),
        timeline.vertical()
    )
}
