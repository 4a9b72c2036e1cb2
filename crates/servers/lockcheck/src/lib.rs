//! ロックのクライアントに、本物のサーバーの上で故障を起こし、成績表をつける。
//! 判定は `report-card` にある。
//!
//! ```text
//! plan ─▶ campaign ─▶ scripts ─▶ trial ─┬▶ adapter(クライアントごとのプロセス)
//! 何を    並べて動かす   手順     1 組のプロセス ├▶ Proxy(クライアントごとの通信路)─▶ server
//!                                       └▶ 履歴 ─▶ 判定 ─▶ 成績表
//! ```
//!
//! 初めに `survey` がアダプターを下調べし、最後に `campaign::shrink` が、
//! 不合格になった実行を縮める。

#![cfg(unix)]

mod adapter;
mod campaign;
mod case;
mod cli;
mod clock;
mod commands;
mod custom;
mod error;
mod files;
mod init;
mod junit;
mod mutex;
mod plan;
mod scripts;
mod server;
mod survey;
mod trial;
mod wire;
mod wrap;

pub use commands::main;
