//! 2 つのワーカーが在庫を引いた、操作の履歴。
//!
//! `labs` の実験は、どの製品でも [`Operation`] の列として記録し、同じ判定([`Outcome`])と
//! 図([`Topology::timeline`])を使う。
//! `report-card` の履歴と違い、操作のたびに、サーバーの中のロックと在庫も観測する。

mod narrate;
mod operation;
mod outcome;

pub use narrate::Topology;
pub use operation::{
    Event, Fault, Fence, LockState, Observation, Operation, STOCK, Votes, WriteResult, deduction,
    normalized, order_size,
};
pub use outcome::Outcome;
