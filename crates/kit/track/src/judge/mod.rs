//! 読者のプログラムの判定。プロトコルの行だけを見るので、中の作りは問わない。
//!
//! 各ステップで何を試すかは、`step_table.rs` の表([`STEPS`])にある。
//! `explore` が実行を作り、`verdict.rs` がそれを `spec` の仕様に照らし、`explain` が誤った行を探す。
//!
//! - [`Step::check`] は、1 つのステップを判定する。
//!   サーバーだけを試し(`server_walk.rs`、`long_run.rs`)、故障の入れ方を
//!   上限まですべて試し(`exhaustive.rs`)、その先をランダムに試す(`nemesis.rs`)
//! - [`Step::accident`] は、そのステップの事故を 1 回起こす(`accidents.rs`)
//! - [`explore`] は、すべての種類の故障を組み合わせて探索する
//! - [`finish()`] は、急所をねらった故障の中で 30 件の注文を処理する
//! - [`sql`] は、ステップ 11 の SQL を判定する
//! - [`exam`] は、修了課題を判定する

mod accidents;
mod check;
pub mod exam;
mod explain;
mod explore;
mod finish;
mod spec;
pub mod sql;
mod step;
mod step_table;
mod verdict;

pub use check::{Coverage, Explored, assert_passes, explore};
pub use finish::{finish, summary};
pub use step::{Pace, Step};
pub use step_table::{LAST_PROGRAM_STEP, STEPS};
pub use verdict::Verdict;
