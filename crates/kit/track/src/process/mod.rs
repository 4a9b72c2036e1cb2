//! 読者のプログラムを、別のプロセスとして動かす。どの言語で書いてあってもよい。
//!
//! プログラムは `host` という引数で起動されると、待ち受けてアドレスを表示する。
//! 1 本の接続が 1 つのサーバーかワーカーで、判定は入力を 1 行ずつ送る(`wire.rs`)。
//! Rust のプログラムの側は `host.rs`、判定の側は `remote.rs` と `shared_process.rs` にある。

mod backend;
mod child;
mod host;
mod malformed;
pub(crate) mod postgres;
mod predictor;
pub mod redis;
mod remote;
mod shared_process;
pub(crate) mod watchdog;
mod wire;

pub use backend::{Backend, find_command};
pub use child::lines_of;
pub(crate) use host::{announce, host};
pub(crate) use remote::Attached;
pub use shared_process::{MAY_SLEEP, SharedProcess};
pub use wire::{TIMEOUT, ask};
pub(crate) use wire::{encode_input, parse_input, read_line};
