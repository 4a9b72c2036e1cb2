//! ロックは正しいのに、呼び出す側のコードが起こす障害。
//!
//! 誤ったコードと正しいコードは `programs/` にある。`tests/servers` がそれを本物のサーバーで
//! 動かして `recorded/` に記録し、このクレートは記録から図を描く。
//!
//! 初めに読むのは `programs/` で、記録の形は `record.rs` にある。

mod narrate;
mod record;

pub use narrate::timeline;
pub use record::{Action, CLIENTS, Event, Operation};
