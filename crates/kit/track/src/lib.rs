//! 読者が育てるプログラムの土台。ロックの規則は、ここには 1 つもない。
//!
//! 読者が書くのは、ロックサーバー、在庫のストア、ワーカーの 3 つである。
//! このクレートは、次の層に分かれる。
//!
//! - `api` は、書くときに使う型。[`Request`] と [`Reply`]、ワーカーの [`Io`]、サーバーの [`Disk`]
//! - [`engine`] は、書いたものを、故障を起こしながら仮想の時計で実行する
//! - [`process`] は、同じ実行を、本物のプロセスで行う
//! - [`judge`] は、それらを使って、ステップを判定する
//! - [`runtime`] は、読者の実行ファイルの `main`。手での起動と、判定の子プロセスを受け持つ
//! - [`terminal`] は、色と、`--watch` の選択肢
//! - `bin/track` は、`cargo judge` などのコマンド
//!
//! ```
//! use track::{Reply, Request};
//!
//! assert_eq!("WRITE 2 95".parse(), Ok(Request::Write { token: 2, value: 95 }));
//! assert_eq!(Reply::Stale { max: 2 }.to_string(), "STALE 2");
//! ```

mod api;
pub mod engine;
pub mod folders;
pub mod judge;
pub mod language;
pub mod process;
pub mod runtime;
pub mod terminal;

pub use api::disk::Disk;
pub use api::io::{Call, Io, Order, Verb};
pub use api::program::{Handler, Program, Task};
pub use api::protocol::{INITIAL_STOCK, Malformed, Ms, Name, Reply, Request, Role, Token};
// 読者の `main.rs` は、`track::shell::main` を呼ぶ。
pub use runtime::shell;
