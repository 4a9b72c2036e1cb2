//! 本物の Redis を相手にする演習。章の演習と同じ部品からなる。
//!
//! サーバーは、実験と同じしかたで起こし、同じしかたで片づける。機能 `servers` を選ばなければ、空である。

#![cfg(feature = "servers")]

pub mod checks;
mod node;

pub use exercises::{Verdict, run};
pub use node::Node;
