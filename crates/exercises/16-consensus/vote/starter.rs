//! 演習: 再起動しても二重に投票しない
//!
//! `vote` は、候補者の `RequestVote` に投票するなら `true` を返す。
//! `log` は、このノードの最後のエントリを表す。
//!
//! - これまでに見た最大のタームより古いリクエストは拒否する。
//!   拒否したリクエストのタームも、見たうちに入る。
//! - 1 つのタームに投票する相手は 1 台だけである。
//!   応答は失われることがあるので、同じ相手からの再送にはもう一度投票する。
//! - 自分よりログの古い候補者は拒否する。
//!   最後のエントリのタームの小さいほうが古く、同じなら短いほうが古い。
//! - 拒否する理由がなければ投票する。この演習の間、どのノードのログも変わらない。
//! - リクエストの合間に再起動すると、`memory` は `disk` の値に戻る。最初は、どちらも同じ値である。
//! - タームと長さは、`u64` の最大値までありうる。
//!
//! ```text
//! struct Node { memory: Ballot, disk: Ballot }
//! struct Ballot { term: u64, voted_for: Option<u8> }
//! struct Request { term: u64, candidate: u8, log: LogEnd }
//! struct LogEnd { term: u64, length: u64 }
//! ```

use exercises::Verdict;
use exercises::checks::consensus_vote::*;

fn vote(node: &mut Node, log: LogEnd, request: Request) -> bool {
    let grants = request.term > node.memory.term && request.log.length >= log.length;
    if grants {
        node.memory = Ballot { term: request.term, voted_for: Some(request.candidate) };
    }
    grants
}

pub fn main() -> Verdict {
    check(vote)
}
