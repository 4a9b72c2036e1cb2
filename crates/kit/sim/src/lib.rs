//! ロックのシミュレーター。章は [`Lock`] か [`Resource`] だけを実装し、[`World`] に載せて筋書きを実行する。
//! クライアントの「持っているつもり」、ネットワークの遅延、停止やクラッシュは、このクレートが受け持つ。
//!
//! ```text
//! Action の列 --World::apply--> Event の列 + Observation --> Run --> chart::Timeline
//! ```
//!
//! 第 I 部を読むのに要るのは、次の 5 つである。この順に読むとよい。
//!
//! 1. `types.rs`、`lock.rs`、`resource.rs` には、時刻やトークンの型と、章が実装するトレイトがある。
//! 2. `action.rs` と `event.rs` は、筋書きの 1 手と、その結果である。
//! 3. `world/` が手を実行する。
//! 4. `run/` が筋書きの実行を記録し、図のデータにする。在庫の数は `run/stock.rs` がつける。
//! 5. `harm/` が、何が害かを決める。
//!
//! 残りは後の章のためにある。`rpc/` は時間のかかる呼び出しとずれる時計を、`search/` と `observed_event.rs` は
//! 探索を、`nodes.rs` は複数のノードを扱う。どの型も、`sim::Client` のようにクレートの直下から使える。
//!
//! # シミュレーターに足す
//!
//! 出来事は `event.rs` に、それを述べる言葉は `run/describe.rs` に足す。
//! `Lock` や `Resource` にメソッドを足したら、`search/one_of.rs` にも足す。
//! ビルドを短くするため、`debug_assert!` は無効にしてある。

#![deny(clippy::wildcard_enum_match_arm)]

mod action;
mod action_error;
mod event;
mod harm;
mod lock;
mod nodes;
mod observation;
mod observed_event;
mod resource;
mod rpc;
mod run;
mod search;
mod types;
mod world;

pub use chart::{Cell, Drawing, Impact, Status, Table, Timeline};

pub use action::Action;
pub use action_error::ActionError;
pub use event::{Asked, Event, Events, Refusal};
pub use harm::ledger::{Deduction, Discrepancy, Ledger};
pub use harm::marks::Consequence;
pub use harm::monitor::{MonitorMemory, PropertyMonitor};
pub use harm::property::{Properties, Property};
pub use lock::Lock;
pub use nodes::Nodes;
pub use observation::{ClientView, Observation, ResourceView};
pub use observed_event::ObservedEvent;
pub use resource::{NoResource, Packet, Resource};
pub use rpc::admin::AdminOp;
pub use rpc::call::{Answer, Call, CallState, Calls, Reply, Request};
pub use rpc::clock::{Clock, Owner};
pub use rpc::policy::{ClientPolicy, DeadlineBasis};
pub use run::describe::{RESOURCE, SERVICE};
pub use run::lanes::{rival_lanes, show_believers};
pub use run::record::{Run, ScenarioError, Step};
pub use run::scenario::{Playable, Scenario};
pub use run::stock::Stock;
pub use run::timeline::Presentation;
pub use search::program::{Instruction, Plan, Program, ProgramModel, ProgramState, Progress};
pub use types::{Client, Clients, Condition, Hold, Holder, Time, Token, Value};
pub use world::actor::Actor;
pub use world::network::Transit;
pub use world::state::World;
