//! 演習: 必要な LeaseDuration を求める
//!
//! リーダーの A が、延長に成功した直後に孤立した。
//! A が成功を知るのと、候補の B がその延長を読むのは、同時とする。
//!
//! - A は `retry_period` だけ待ってから次の延長を始め、
//!   そこから `renew_deadline` の間に成功しなければ降りる。
//! - 降りてからワーカーが止まるまでに `stop` かかる。この 3 つは、A の時計で測った長さである。
//! - B は、延長を読んでから自分の時計で LeaseDuration を数え、
//!   数え終わった瞬間にワーカーを起動する。
//! - 一方の時計が `slow` 進む間に、もう一方は最大で `fast` 進む。
//!   どちらが速いかは分からない。時計は連続的に進む。
//! - A のワーカーが止まる前には B が起動しない、最短の LeaseDuration を整数で返す。
//!   同時はかまわない。
//! - 時間の単位はミリ秒で、どの値も 10 分を超えない。丸めで 1 ミリ秒だけ長くなってもよい。
//! - `slow` は 1 以上で、`fast` は `slow` 以上である。
//!
//! ```text
//! struct Timing { retry_period: u64, renew_deadline: u64, stop: u64 }
//! ```

use exercises::Verdict;
use exercises::checks::leader_election_lease_needed::*;

fn lease_needed(timing: Timing, fast: u64, slow: u64) -> u64 {
    // 延長をあきらめるまでの長さに、時計の速さの比を掛ける。
    timing.renew_deadline * (fast / slow)
}

pub fn main() -> Verdict {
    check(lease_needed)
}
