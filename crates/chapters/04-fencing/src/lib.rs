//! フェンシング。資源がトークンを比べて、古い持ち主の書き込みを拒否する。
//!
//! 規則は [`store`] にあり、[`worker`] と合わせてステップ 4 の解答を兼ねる。
//! 出典: Burrows 2006 の sequencer、Kleppmann 2016 の fencing token。
//!
//! 初めに読むのは `store.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use fencing::store::Store;
//! use track::{Disk, Reply, Request};
//!
//! let mut store = Store::new(Disk::default());
//! store.handle(Request::Write { token: 2, value: 95 });
//! assert_eq!(store.handle(Request::Write { token: 1, value: 97 }), Reply::Stale { max: 2 });
//! assert_eq!(store.handle(Request::Read), Reply::Value(95));
//! ```

pub mod store;
pub mod worker;

/// ステップ 4 を終えたプログラム。
pub const PROGRAM: track::Program = track::program!(lease::lock::Lock, store::Store, worker::run);
