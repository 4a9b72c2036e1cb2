//! ロックの方式に同じ故障を与え、すべての順序のうち最悪の結末を比べる。
//!
//! どの方式でも、2 つのワーカーが同じ夜間バッチを実行する。
//! 方式によって違うのは、ロックの記録の置き方、在庫のデータベースが比べるもの、
//! べき等キーの有無だけである。
//!
//! 初めに読むのは、表の行と列を決める `design.rs` で、モデルは `batch.rs` にある。

mod batch;
mod design;
mod lock;
mod narrate;
mod outcome;
mod search;
pub mod tables;

pub use batch::{Action, Batch, Database, ORDERS, Phase, STOCK, State, Update, Worker};
pub use design::{Design, Fault, Guard, ROWS, Service};
pub use outcome::{Event, Judge, Outcome};
pub use search::Worst;
