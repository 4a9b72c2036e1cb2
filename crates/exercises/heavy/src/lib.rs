//! SQLite や本物のサーバーを使う演習。ディレクトリの形は、クレート `exercises` と同じである。
//!
//! - `conditional-write` の検査は、`between` で SQL の文の合間に割り込む。
//! - `workshop/job-worker` の検査は、読者のワーカーを本物のプロセスとして動かす。`process` が起動を、`breakpoint` が停止の位置を、
//!   `tables` が SQLite の読み取りを、`simulation` が 1 回の実行とその判定を受け持つ。
//! - `workshop/lock` の検査は、答えを `compare` で本のロックと比べてから、規則を確かめる。
//! - `labs` の検査は、実験と同じ方法で Redis を起動し、答えに `Node` を渡す。
//! - `recipes` の検査は、`database` で PostgreSQL を起動し、時系列を記録する。

#[cfg(feature = "conditional-write")]
mod between;
#[cfg(all(unix, feature = "workshop"))]
mod breakpoint;
pub mod checks;
#[cfg(feature = "workshop")]
mod compare;
#[cfg(feature = "servers")]
mod database;
#[cfg(all(unix, feature = "workshop"))]
mod fault;
#[cfg(feature = "servers")]
mod node;
#[cfg(all(unix, any(feature = "servers", feature = "workshop")))]
mod process;
#[cfg(all(unix, feature = "workshop"))]
mod simulation;
#[cfg(all(unix, feature = "workshop"))]
mod tables;

pub use exercises::Verdict;
#[cfg(feature = "servers")]
pub use node::Node;
