//! 各章の演習。1 題が 1 つのディレクトリ `<章>/<名前>/` で、解く順は `exercises.toml` が決める。
//!
//! 標準ライブラリだけを使う。`cargo run -- exercise` は、`judge.rs`、1 つの `check.rs`、
//! 読者の答えを rustc で直接コンパイルするので、章のコードを壊していても判定できる。
//! 筋書きを書く演習は章のプログラムを動かすので、クレート `scenario-exercises` が判定する。

pub(crate) mod judge;

pub use judge::{Failure, Verdict};

/// 演習ごとの検査。
// 演習のディレクトリは `src/` の隣にあるので、パスの起点を 1 つ上にする。
#[path = ".."]
pub mod checks {
    #[path = "18-availability/placement/check.rs"]
    pub mod availability_placement;
    #[path = "22-calling-code/order/check.rs"]
    pub mod calling_code_order;
    #[path = "08-clocks/margin/check.rs"]
    pub mod clocks_margin;
    #[path = "20-comparison/predict/check.rs"]
    pub mod comparison_predict;
    #[path = "13-conditional-write/commit/check.rs"]
    pub mod conditional_write_commit;
    #[path = "13-conditional-write/refused/check.rs"]
    pub mod conditional_write_refused;
    #[path = "16-consensus/vote/check.rs"]
    pub mod consensus_vote;
    #[path = "10-explore/shrink/check.rs"]
    pub mod explore_shrink;
    #[path = "09-idempotency/key/check.rs"]
    pub mod idempotency_key;
    #[path = "17-leader-election/lease-needed/check.rs"]
    pub mod leader_election_lease_needed;
    #[path = "19-leaderless/read/check.rs"]
    pub mod leaderless_read;
    #[path = "14-lease-length/choose/check.rs"]
    pub mod lease_length_choose;
    #[path = "02-lease/predict/check.rs"]
    pub mod lease_predict;
    #[path = "01-plain-lock/stale-file/check.rs"]
    pub mod plain_lock_stale_file;
    #[path = "11-redis-lock/verdict/check.rs"]
    pub mod redis_lock_verdict;
    #[path = "15-redlock/validity/check.rs"]
    pub mod redlock_validity;
}
