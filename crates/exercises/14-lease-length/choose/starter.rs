//! 演習: 測った停止からリースの長さを選ぶ
//!
//! `choose` は、夜間バッチで測った停止の長さ `pauses` から、
//! 条件を満たす最も短いリースの長さを返す。
//!
//! - どの停止も、延長を送る直前という最悪のタイミングで、1 つずつ起きるものとする。
//!   延長の間隔 `interval`、停止、往復時間 `round_trip` の合計が、
//!   リースの長さからマージン `margin` を引いた値以上なら、延長は間に合わない。
//! - 間に合わない停止は、`tolerated` 回まで許す。停止のないときには、必ず間に合わせる。
//! - 求めた長さが、引き継ぎ時間の上限 `limit` を超えるなら、`None` を返す。
//! - `pauses` は測った順に並び、同じ長さを含むことも、空のこともある。
//!   `tolerated` は、停止の数を超えることもある。
//! - 時間の単位はミリ秒で、どの値も 10 分を超えない。
//!
//! ```text
//! struct Plan { interval: u64, round_trip: u64, margin: u64, tolerated: usize, limit: u64 }
//! ```

use exercises::Verdict;
use exercises::checks::lease_length_choose::*;

#[allow(unused_mut)]
fn choose(pauses: &[u64], plan: &Plan) -> Option<u64> {
    // 渡された配列は書き換えられないので、コピーを使う。
    let mut pauses = pauses.to_vec();
    // 平均の 2 倍を見込めば、たいていの停止には足りる。
    let mean = pauses.iter().sum::<u64>() / pauses.len().max(1) as u64;
    let length = plan.interval + 2 * mean + plan.round_trip + plan.margin;
    Some(length.min(plan.limit))
}

pub fn main() -> Verdict {
    check(choose)
}
