//! 演習: 更新が 0 行だった理由を見分ける
//!
//! ロックを持つ夜間バッチが、バージョンとトークンの両方を条件にして在庫を引こうとしたが、
//! 更新は 0 行だった。
//! この書き込みは、応答が届かなかった書き込みのリトライだった可能性もある。
//! `next` は、失敗した書き込み `attempt` と、そのあとで読み直した行 `row` から、次の行動を決める。
//!
//! - 注文がすでに引かれていれば、誰が引いたかによらず `Next::Done` を返す。
//! - まだ引かれておらず、もっと新しい持ち主がトークンを登録していれば、`Next::Stop` を返す。
//! - どちらでもなければ `Next::Redo` を返す。自分のトークンが、まだ行に登録されていないこともある。
//! - バージョン、トークン、注文の番号は、`u64` のどの値にもなる。
//!
//! ```text
//! // token はこれまでの最大、orders は処理済みの注文
//! struct Row { version: u64, token: u64, orders: Vec<u64> }
//! struct Attempt { order: u64, version: u64, token: u64 }    // token は自分のもの
//! ```

use exercises::Verdict;
use exercises::checks::conditional_write_refused::*;

fn next(row: &Row, attempt: &Attempt) -> Next {
    // バージョンが 1 つだけ進んでいれば、進めたのは自分の書き込みだろう。
    if row.version == attempt.version + 1 {
        return Next::Done;
    }
    if row.token != attempt.token { Next::Stop } else { Next::Redo }
}

pub fn main() -> Verdict {
    check(next)
}
