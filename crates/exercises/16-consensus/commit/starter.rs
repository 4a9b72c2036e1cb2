//! 演習: コミットインデックスを求める
//!
//! `commit` は、ターム `term` のリーダーの、新しいコミットインデックスを返す。
//! インデックスは 1 から数え、何もコミットしていなければ 0 とする。
//!
//! - `log` は、リーダーのエントリのタームを先頭から並べたものである。
//!   値は途中で減らず、`term` を超えない。空のこともある。
//! - `matched` は、フォロワーごとの、リーダーと一致すると分かっている最後のインデックスである。
//!   `log` の長さを超えない。
//! - ノードの数は、リーダーを含めて 1 以上で、偶数のこともある。
//! - 現在のタームのエントリは、過半数のノードにあればコミットする。
//!   そのとき、手前のエントリもすべてコミットされる。
//! - 前のタームのエントリは、何台にあっても、それだけではコミットしない。
//! - `committed` までは、すでにコミットされている。
//!   当選の直後は、`matched` がそれより小さいこともある。
//! - タームは、`u64` の最大値までありうる。

use exercises::Verdict;
use exercises::checks::consensus_commit::*;

fn commit(log: &[u64], term: u64, matched: &[usize], committed: usize) -> usize {
    let _ = (term, committed);
    // 一致する長さの中央値までをコミットする。
    let mut lengths = matched.to_vec();
    lengths.push(log.len());
    lengths.sort_unstable();
    lengths[lengths.len() / 2]
}

pub fn main() -> Verdict {
    check(commit)
}
