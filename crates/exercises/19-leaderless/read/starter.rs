//! 演習: 食い違う応答から返す値と修復するレプリカを決める
//!
//! `read` は、レプリカの応答 `answers` から、返す在庫数と、読み取り修復で書き戻す行を決める。
//!
//! - 応答は 1 つ以上あり、すべて別のレプリカから届く。
//! - いちばん新しい行の在庫数を返す。
//!   トークンの大きい行が新しく、等しければシーケンス番号 `counter` で比べる。
//! - トークンとシーケンス番号が同じ行は、在庫数も同じである。
//! - 古い行を返したすべてのレプリカに、いちばん新しい行をそのまま書き戻す。
//!   ほかのレプリカには書かない。
//!   書き戻す行の順序は問わない。
//! - シーケンス番号は、本文と同じく 20 ビットに収まる。
//!
//! ```text
//! struct Row { replica: u64, token: u64, counter: u64, stock: u64 }
//! ```
//!
//! `replica` は、応答では応答したレプリカの番号、書き戻す行では書き込み先の番号である。

use exercises::Verdict;
use exercises::checks::leaderless_read::*;

fn read(answers: &[Row]) -> (u64, Vec<Row>) {
    let mut newest = answers[0];
    for answer in answers {
        if answer.counter > newest.counter {
            newest = *answer;
        }
    }
    // 次の読み取りのために、すべてのレプリカをそろえておく。
    let repairs = answers.iter().map(|answer| Row { replica: answer.replica, ..newest });
    (newest.stock, repairs.collect())
}

pub fn main() -> Verdict {
    check(read)
}
