//! サーバーを起動し、ワーカーを止めて、履歴を記録する。
//! プロセスの管理は `harness::sandbox` に任せる。
//!
//! - `scripts` は実験の手順で、製品に固有の故障も、ここで起こす。
//! - `recorder` は記録する側で、ワーカーに 1 つずつリクエストを送り、
//!   そのたびにロックと在庫を別の接続から観測する。
//! - `worker` は、止められる側のプロセスである。
//! - `client` のトレイトを製品ごとのモジュールが実装し、`backends` が実験に合うものを選ぶ。

mod backends;
mod client;
mod consul;
mod error;
mod etcd;
mod http;
mod mysql;
mod postgres;
mod recorder;
mod redis;
mod redlock;
mod renewal;
mod run;
mod s3;
mod scripts;
mod setup;
mod sqlite;
mod worker;
mod zookeeper;

pub use error::{Error, Result};
pub use recorder::Progress;
pub use run::record;
pub use worker::work_if_spawned;
