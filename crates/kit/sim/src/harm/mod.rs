//! ロックと在庫に起きたことが、害かを決める。探索も、図の印も、課題の判定も、同じモニターの答えを使う。
//!
//! `property.rs` が性質の名前を、`monitor.rs` がその判定を持つ。`marks.rs` は、判定を図の印にする。
//! 実物の記録の在庫は、`ledger.rs` が判定する。
//! 探索では、モニターの覚えていることが状態の一部になるので、先の判定に効かないことは忘れる。

pub(crate) mod ledger;
pub(crate) mod marks;
pub(crate) mod monitor;
pub(crate) mod property;
