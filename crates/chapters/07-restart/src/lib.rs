//! 再起動に耐える。トークンは応答の前にディスクへ届け、再起動のあとは、
//! 前のリースが切れるまで貸さない。
//!
//! [`lock`] と [`store`] は、ステップ 7 の解答である。
//! 出典: Gray と Cheriton 1989(復旧したサーバーは、貸した最長の期間だけ待つ)。
//!
//! 初めに読むのは `lock.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use restart::lock::Lock;
//! use track::{Disk, Name, Reply, Request};
//!
//! let disk = Disk::default();
//! let acquire = Request::Acquire { name: Name::new("A") };
//! Lock::new(10_000, disk.clone()).handle(0, acquire);
//!
//! let mut restarted = Lock::new(10_000, disk);
//! assert_eq!(restarted.handle(9_999, acquire), Reply::Refused);
//! assert_eq!(restarted.handle(10_000, acquire), Reply::Granted { token: 2, left: 10_000 });
//! ```

pub mod lock;
pub mod store;
pub mod variants;

/// ステップ 7 を終えたプログラム。
pub const PROGRAM: track::Program =
    track::program!(lock::Lock, store::Store, ownership::worker::run);
