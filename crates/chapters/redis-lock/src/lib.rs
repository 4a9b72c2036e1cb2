//! 本物の Redis でロックを試した成績表から、図と表を作る。サーバーも Python も動かさない。
//!
//! 本文に載せたロックは `steps/` に、それを `lockcheck` にかけた成績表は `recorded/` にある。
//! 成績表は `.ci/cards --record step-1` のように取り直す。

pub mod libraries;
mod recorded;
pub mod steps;
mod stories;

pub use recorded::Recorded;
pub use stories::chapter;
