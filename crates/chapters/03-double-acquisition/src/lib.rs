//! 二重取得。失効に気づかない古い持ち主と、新しい持ち主が、同時に書く。
//!
//! [`store`] と [`worker`] は、ステップ 3 の解答である。
//! このストアは、届いた書き込みをすべて受理する。
//! フェンシングと比べるためのもので、手本ではない。
//!
//! 初めに読むのは `worker.rs` で、筋書きは `tests/chapter.rs` にある。
//!
//! ```
//! use double_acquisition::store::Store;
//! use track::{Disk, Reply, Request};
//!
//! let mut store = Store::new(Disk::default());
//! store.handle(Request::Write { token: 2, value: 95 });
//! store.handle(Request::Write { token: 1, value: 97 });
//! assert_eq!(store.handle(Request::Read), Reply::Value(97));
//! ```

pub mod careful;
pub mod store;
pub mod worker;

use track::Program;

/// ステップ 3 を終えたプログラム。
pub const PROGRAM: Program = track::program!(lease::lock::Lock, store::Store, worker::run);

/// [`PROGRAM`] のワーカーを、書く前に時計を見るものに替えたもの。
pub const CAREFUL: Program = Program {
    name: "double_acquisition::CAREFUL",
    ..track::program!(lease::lock::Lock, store::Store, careful::run)
};
