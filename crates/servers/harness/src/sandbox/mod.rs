//! 本物のプロセスを止めたり落としたりする実験のツール。
//!
//! - [`Sandbox`] は、一時ディレクトリ、ポート、起動したプロセスのすべてを管理する。
//! - `Sandbox::start_redis` などは、その中でサーバーを起動する。
//!   クライアントのライブラリは使わない。
//! - [`Proxy`] は、クライアントとサーバーの間の通信を切ったり遅らせたりする。
//! - [`Worker`] は、JSON を 1 行ずつやりとりする子プロセスである。子の側では [`Parent`] を使う。
//!
//! ```
//! use harness::sandbox::{Options, Sandbox};
//!
//! let sandbox = Sandbox::open(&Options::default())?;
//! let directory = sandbox.directory().to_owned();
//! let process = sandbox.spawn(std::process::Command::new("sleep").arg("600"))?;
//! process.pause()?;
//! drop(sandbox);
//! assert!(!directory.exists());
//! # Ok::<(), harness::sandbox::Error>(())
//! ```

mod cleanup;
mod environment;
mod error;
mod process;
mod proxy;
mod rejection;
mod replica;
mod servers;
mod worker;

pub use environment::{Options, Sandbox};
pub use error::{Error, Result};
pub use process::Process;
pub use proxy::{Address, Heard, Proxy, Trap};
pub use rejection::Rejection;
pub use replica::RedisPair;
pub use servers::{
    MARIADB_CLIENT_OPTIONS, MYSQL_SOCKET, PGBOUNCER_PORT, POSTGRES_PORT, POSTGRES_SOCKETS,
    POSTGRES_USER, Product, search_path,
};
pub use worker::{Parent, Worker};
