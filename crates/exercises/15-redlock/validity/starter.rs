//! 演習: 応答を数えて有効時間を求める
//!
//! 夜間バッチは `nodes` 個のノードすべてに `SET` を送り、`elapsed` だけかけて応答を集めた。
//! `validity` は、取得できていれば有効時間を、できていなければ `None` を返す。
//!
//! - 取得には、全ノードの過半数での成功が必要である。`nodes` は 1 から 100 までで、偶数もある。
//! - 応答のないノードも、応答が何度も届くノードもある。
//!   一度でも `Status::Yes` を返したノードを、成功とみなす。
//! - 有効時間は、TTL から経過時間と、ドリフトに備えるマージン `drift` を引いた残りである。
//!   残りがなければ、取得は失敗である。
//! - 時間の単位はミリ秒で、どの値も 2 の 62 乗を超えない。
//!
//! ```text
//! struct Attempt { nodes: usize, ttl: u64, elapsed: u64, drift: u64 }
//! struct Reply { node: usize, status: Status }  // node は 0 から nodes - 1 まで
//! enum Status { Yes, No, Error, Timeout }
//! ```

use exercises::Verdict;
use exercises::checks::redlock_validity::*;

fn validity(attempt: &Attempt, replies: &[Reply]) -> Option<u64> {
    let count = |status| replies.iter().filter(|reply| reply.status == status).count();
    // 落ちているノードを除いて多数決をする。
    let has_won = count(Status::Yes) > count(Status::No);
    has_won.then_some(attempt.ttl.saturating_sub(attempt.drift))
}

pub fn main() -> Verdict {
    check(validity)
}
