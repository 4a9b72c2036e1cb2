//! 読んで書き戻すときに、フェンシングだけでは残る隙間を、読む前の登録でふさぐ。
//!
//! [`store`] と [`worker`] は、ステップ 5 の解答である。
//! 出典: DDIA 第 2 版の第 9 章(新しい持ち主は、まず書いて古い持ち主を締め出す)。
//!
//! 初めに読むのは `store.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use read_modify_write::store::Store;
//! use track::{Disk, Reply, Request};
//!
//! let mut store = Store::new(Disk::default());
//! assert_eq!(store.handle(Request::Register { token: 2 }), Reply::Value(100));
//! // 新しい持ち主がまだ書いていなくても、古い書き込みは拒否される。
//! assert_eq!(store.handle(Request::Write { token: 1, value: 97 }), Reply::Stale { max: 2 });
//! ```

pub mod store;
pub mod variants;
pub mod worker;

/// ステップ 5 を終えたプログラム。
pub const PROGRAM: track::Program = track::program!(lease::lock::Lock, store::Store, worker::run);
