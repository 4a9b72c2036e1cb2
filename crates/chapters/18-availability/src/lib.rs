//! ロックサービスの可用性。
//! ノードの配置、停止中の持ち主の方針、復旧のあとのリトライストームを調べる。
//!
//! 初めに読むのは `placement.rs` で、`meanwhile.rs` と `herd.rs` は、それとは別に読める。
//!
//! ```
//! use availability::placement::{EAST, THREE_ZONES, Zone};
//!
//! assert!(THREE_ZONES.survives(&[Zone::EastA]));
//! assert!(!THREE_ZONES.survives(&EAST));
//! ```

pub mod graph;
pub mod herd;
pub mod meanwhile;
pub mod picture;
pub mod placement;
