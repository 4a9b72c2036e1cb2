//! 期限のないロック。規則は [`lock`] にあり、ステップ 1 の解答を兼ねる。
//!
//! 初めに読むのは `lock.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use plain_lock::lock::Lock;
//! use track::{Disk, Name, Reply, Request};
//!
//! let (a, b) = (Name::new("A"), Name::new("B"));
//! let mut lock = Lock::new(0, Disk::default());
//! lock.handle(0, Request::Acquire { name: a });
//! // 1 時間たっても、解放されないかぎり空かない。
//! let reply = lock.handle(3_600_000, Request::Acquire { name: b });
//! assert_eq!(reply, Reply::Busy { holder: a, token: 0, left: 0 });
//! ```

pub mod lock;

/// ステップ 1 を終えたプログラム。
pub const PROGRAM: track::Program = track::program!(lock::Lock);
