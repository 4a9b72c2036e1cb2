//! 時計のずれとドリフト: リースの期限をどう数えるか。
//!
//! クライアントはリクエストを送る直前に時計を読み、リース期間からマージンを引いた長さだけ数える。
//! 時計が飛ばず、ドリフトが上限に収まっていれば、この期限は失効より遅れない。
//! 出典: Gray と Cheriton 1989。
//!
//! [`worker`] は、ステップ 8 の解答である。
//!
//! 初めに読むのは `worker.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use std::time::Duration;
//! use track::{Disk, Name, Reply, Request};
//!
//! let mut lock = restart::lock::Lock::new(10_000, Disk::default());
//! let reply = lock.handle(0, Request::Acquire { name: Name::new("A") });
//! assert_eq!(reply, Reply::Granted { token: 1, left: 10_000 });
//! // どちらの時計も最大で 25%(250,000 ppm)速く、または遅く進むなら、4 秒早くやめる。
//! assert_eq!(clocks::margin(Duration::from_secs(10), 250_000), Duration::from_secs(4));
//! ```

mod drift;
pub mod hearing;
pub mod variants;
pub mod worker;

pub use drift::{Case, margin};

/// ステップ 8 を終えたプログラム。
pub const PROGRAM: track::Program =
    track::program!(restart::lock::Lock, restart::store::Store, worker::run);
