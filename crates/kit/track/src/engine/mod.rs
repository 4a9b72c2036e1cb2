//! ロックサーバー、ストア、ワーカーを、中を見ずに動かす。本の図も、パズルも、判定も、これで実行する。
//!
//! ```text
//! 手を選ぶもの ──Move──▶ World ──Event──▶ Monitor ──Finding──▶ 判定の文、図の印
//!                          │
//!                        InstanceCache ──Input──▶ 読者のコード
//! ```
//!
//! 次の順に読むとよい。
//!
//! 1. `event.rs` は、起こせること([`Move`])と、起きたこと([`Event`])である。
//! 2. `instance.rs` は読者のコードを 1 入力ずつ動かし、
//!    `instance_cache.rs` は、受けた入力の列をその状態とみなす。
//! 3. `world.rs` が手を実行し、`monitor.rs` が、出来事だけから害(`finding.rs`)を見つける。
//!    注文をキャンセルしてよい修了課題では、`ledger.rs` と `admin.rs` も使う。
//! 4. 故障がなければ、次の手は `schedule.rs` が決める。
//!    そこへ故障(`fault.rs`)を入れるのが、筋書き(`run.rs`)と
//!    探索(`search.rs`)である。読者が書く筋書きの手は、`script.rs` にある。

mod admin;
mod cause;
mod event;
mod fault;
mod finding;
pub(crate) mod fingerprint;
mod instance;
mod instance_cache;
mod ledger;
mod monitor;
mod run;
mod schedule;
mod script;
mod script_text;
mod search;
mod trace;
mod transcript;
mod world;

pub use crate::api::disk::Operation;
pub use cause::{Cause, Failure};
pub use event::{
    Client, Clock, Delivery, Event, EventKind, Exchange, Job, Loss, Move, Restart, Setup,
};
pub use fault::{Fault, Target};
pub use finding::{Defence, Finding, Harm, Properties, Property, seconds};
pub use instance::{Input, Instance, Output, Signal, Subject};
pub use instance_cache::InstanceCache;
pub(crate) use instance_cache::{check_repeated, unrepeatable};
pub use monitor::{Lease, Monitor};
pub use run::{Checkpoint, Run};
pub use script::{Action, CallName, ImpossibleMove, Script};
pub use script_text::{Line, half_width};
pub use search::{Search, SearchResult};
pub use trace::Trace;
pub use world::World;
