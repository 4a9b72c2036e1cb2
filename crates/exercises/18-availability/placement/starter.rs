//! 演習: 配置が耐えられる故障の数を求める
//!
//! `zones` は、ゾーンごとのノード数である。
//! たとえば `[2, 2, 1]` は、3 つのゾーンに置いた 5 ノードを表す。
//! ゾーンの故障が同時にいくつまでなら、どこで起きても全ノードの過半数が残るかを返す。
//!
//! - ゾーンは 1 つ以上あり、ノードの多い順に並ぶ。どのゾーンにも、ノードは 1 つ以上ある。
//! - ゾーンが故障すると、その中のノードはすべて止まる。
//! - 1 つの故障で過半数を失いうるなら、0 を返す。

use exercises::Verdict;
use exercises::checks::availability_placement::*;

fn tolerated(zones: &[usize]) -> usize {
    let nodes: usize = zones.iter().sum();
    // 過半数を除いた残りは、止まってもよい。
    (nodes - 1) / 2
}

pub fn main() -> Verdict {
    check(tolerated)
}
