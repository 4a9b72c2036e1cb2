//! 演習ごとの検査。名前は `<章>_<名前>` で、`-` は `_` にする。tests/parts.rs が作る。

#[path = "../checks/labs/redlock.rs"]
pub mod labs_redlock;
#[path = "../checks/labs/worker.rs"]
pub mod labs_worker;
