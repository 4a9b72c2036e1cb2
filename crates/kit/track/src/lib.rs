//! 読者が育てるプログラムの土台。ロックの規則は、ここには 1 つもない。
//!
//! 読者が書くのは、ロックサーバー、在庫のストア、ワーカーの 3 つである。
//! 書くときに使う型は、次の 3 つのファイルにある。
//!
//! - `protocol.rs`: 3 つの間でやりとりする [`Request`] と [`Reply`]
//! - `io.rs`: ワーカーにできることのすべて([`Io`])
//! - `disk.rs`: サーバーが再起動をまたいで残す記録([`Disk`])
//!
//! 残りは、書いたものを動かす側である。
//! [`engine`] は故障を起こしながら実行し、[`judge`] はそれを使ってステップを判定する。
//! [`process`] は同じ実行を本物のプロセスで行い、[`shell`] は手で起動できるようにする。
//!
//! ```
//! use track::{Reply, Request};
//!
//! assert_eq!("WRITE 2 95".parse(), Ok(Request::Write { token: 2, value: 95 }));
//! assert_eq!(Reply::Stale { max: 2 }.to_string(), "STALE 2");
//! ```

mod disk;
pub mod engine;
pub mod folders;
mod io;
pub mod judge;
pub mod language;
pub mod process;
mod program;
mod protocol;
pub mod relay;
pub mod replay;
pub mod shell;
pub mod terminal;
pub mod trace;

pub use disk::Disk;
pub use io::{Call, Io, Order, Verb};
pub use program::{Handler, Program, Task};
pub use protocol::{INITIAL_STOCK, Malformed, Ms, Name, Reply, Request, Role, Token};
