//! ロックサービスのレプリケーションと合意。
//! 2 ノードでは足りないことを確かめ、Raft の上にロックを作る。
//!
//! Raft(Ongaro と Ousterhout 2014)からは、リーダー選挙とログのレプリケーションだけを取り出した。
//!
//! 初めに読むのは 2 ノードの `pair.rs` で、Raft は `node.rs` と `log.rs` にある。

pub mod cluster;
pub mod explored;
mod log;
mod narrate;
mod node;
pub mod pair;
mod rules;
mod server;

pub use log::{Command, Entry, Log, Term};
pub use narrate::LogFigure;
pub use node::{Body, Message, Node};
pub use rules::{Rule, Rules};
