//! モデル検査。範囲を決めて、その中のすべての順序を、近いほうから調べる。
//!
//! 読むのは [`model`] だけでよい。ほかのファイルは、その結果を図と表にする。
//!
//! ```
//! use explore::model::{Design, Properties, Property, Shop};
//! use model_check::{StopReason, check};
//!
//! let shop = Shop { design: Design::Fenced, grants: 1, orders: 2, writes: 1 };
//! let report = check(&shop, &Properties, 10_000, |_| false);
//! assert_eq!((report.end, report.stalled()), (StopReason::Complete, None));
//! assert!(report.path(Property::NeverGoBack as usize).is_none());
//! assert!(report.path(Property::NoLostUpdate as usize).is_some());
//! ```

pub mod model;
mod narrate;
mod picture;

pub use picture::state_graph;
