//! 2 つのワーカーが在庫を引いた、操作の履歴。
//!
//! 本物のサーバーやプロセスを動かす章も、方式をモデルで比べる章も、
//! [`Operation`] の列として記録する。
//! 筋書き([`scenario`])、判定([`Outcome`])、図([`Topology::timeline`])も共通なので、
//! 実物とモデルの結果をそのまま並べられる。

mod narrate;
mod operation;
mod outcome;
pub mod scenario;

pub use narrate::Topology;
pub use operation::{
    Event, Fault, Fence, LockState, Observation, Operation, STOCK, Votes, WriteResult, deduction,
    normalized, order_size,
};
pub use outcome::Outcome;
