//! 演習: 決済用のべき等キーを作る
//!
//! 夜間バッチは、注文の代金を決済サービスに請求する。
//! 応答がなければリトライし、サーバーが落ちれば別のサーバーが
//! 引き継ぐ。`key` は、決済サービスへのべき等キーを返す。
//!
//! - 処理は、注文番号 `order`、何回目の支払いか `part`、操作の種類 `kind` の 3 つで決まる。
//! - 同じ処理には、どのサーバーが何回目に送っても、同じキーを返す。
//! - 違う処理には、違うキーを返す。番号はどれも、`u64` のどの値にもなる。
//! - 使うのは渡された値だけにする。メモリに覚えておいても、引き継いだサーバーには残らない。
//! - 金額 `yen` はキーに入れない。
//!   再計算で金額が変わったときに、別の請求とせず、決済サービスに拒否させるためである。
//!
//! ```text
//! struct Attempt {
//!     server: String,  // リクエストを送るサーバーの名前
//!     token: u64,      // ロックを取得したときのトークン
//!     tries: u64,      // 何回目のリトライか
//!     order: u64,
//!     part: u64,
//!     kind: Kind,      // Kind::Charge は請求、Kind::Refund は返金
//!     yen: u64,
//! }
//! ```

use exercises::Verdict;
use exercises::checks::idempotency_key::*;

#[allow(unused_variables)]
fn key(attempt: &Attempt) -> String {
    // すべてのフィールドを、同じ名前の変数に取り出す。
    let Attempt { server, token, tries, order, part, kind, yen } = attempt;
    // 文字列の中の `{名前}` は、その変数の値になる。ほかの文字は、そのまま入る。
    // トークンを入れておけば、ほかの持ち主の請求とは混ざらない。
    return format!("{token}{order}{part}");
}

pub fn main() -> Verdict {
    check(key)
}
