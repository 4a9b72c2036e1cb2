//! `show` で見せる章の一覧。章を足したら、ここにも足す。

use golden::{Chapter, ChapterError};

/// 章を作る関数。記録を読むので、時間のかかるものがある。
const MAKERS: &[fn() -> Result<Chapter, ChapterError>] = &[
    || Ok(plain_lock::chapter()),
    || Ok(lease::chapter()),
    || Ok(double_acquisition::chapter()),
    || Ok(fencing::chapter()),
    || Ok(read_modify_write::chapter()),
    || Ok(ownership::chapter()),
    || Ok(restart::chapter()),
    || Ok(explore::chapter()),
    || Ok(wrong_locks::chapter()),
    || Ok(conditional_write::chapter()),
    || Ok(idempotency::chapter()),
    || Ok(leaderless::chapter()),
    || Ok(clocks::chapter()),
    || Ok(redlock::chapter()),
    || Ok(lease_length::chapter()),
    || Ok(consensus::chapter()),
    || Ok(leader_election::chapter()),
    || Ok(availability::chapter()),
    || Ok(labs::chapter()),
    || Ok(comparison::chapter()),
    || Ok(recipes::chapter()),
    || Ok(redis_lock::chapter()),
    || Ok(calling_code::chapter()),
];

/// 章を、要るところまで順に作る。
/// 並びは `show` の一覧の並びで、本の並びは `book/SUMMARY.md` が決める。
pub fn each() -> impl Iterator<Item = Result<Chapter, ChapterError>> {
    MAKERS.iter().map(|make| make())
}
