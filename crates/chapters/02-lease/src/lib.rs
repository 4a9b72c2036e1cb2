//! リースを貸し、フェンシングトークンを発行するロックサービス。
//! 規則は [`lock`] にあり、ステップ 2 の解答を兼ねる。
//!
//! リースは半開区間 `[取得, 取得 + リース期間)` で、期限ちょうどにはもう失効している。
//! 出典: Gray と Cheriton 1989(リース)、Burrows 2006(ロックの世代番号)。
//!
//! 初めに読むのは `lock.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use lease::lock::Lock;
//! use track::{Disk, Name, Reply, Request};
//!
//! let mut lock = Lock::new(10_000, Disk::default());
//! lock.handle(0, Request::Acquire { name: Name::new("A") });
//! let reply = lock.handle(10_000, Request::Acquire { name: Name::new("B") });
//! assert_eq!(reply, Reply::Granted { token: 2, left: 10_000 });
//! ```

pub mod lock;

/// ステップ 2 を終えたプログラム。
pub const PROGRAM: track::Program = track::program!(lock::Lock);
