//! 持ち主を見分ける。持ち主はプロセスの名前ではなく、1 回の取得である。
//!
//! [`lock`] と [`worker`] は、ステップ 6 の解答である。
//! 出典: Redis の "Distributed Locks"(取得ごとの乱数)、
//! ZooKeeper の Recipes(応答を失った取得を GUID で探す)。
//!
//! 初めに読むのは `lock.rs` で、筋書きは `tests/chapter.rs` にある。

pub mod lock;
pub mod variants;
pub mod worker;

/// ステップ 6 を終えたプログラム。
pub const PROGRAM: track::Program =
    track::program!(lock::Lock, read_modify_write::store::Store, worker::run);
