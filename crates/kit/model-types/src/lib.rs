//! 自分のモデルを持つ章と、実物の記録が共有する言葉。クライアント、ノード、出来事、性質である。
//!
//! ロックサーバー 1 つ、ストア 1 つとそのワーカーの話は、ここではなく `track::engine` が実行する。

mod clock;
mod event;
mod harm;
mod lanes;
mod ledger;
mod monitor;
mod nodes;
mod property;
mod types;

pub use clock::Clock;
pub use event::{Event, ObservedEvent};
pub use harm::HarmKind;
pub use lanes::{
    DOUBLE_ACQUISITION, RESOURCE, SERVICE, belief_bar, holder_bar, rival_lanes, show_believers,
};
pub use ledger::{Deduction, Discrepancy, Ledger};
pub use monitor::{MonitorMemory, PropertyMonitor};
pub use nodes::{Nodes, node_name};
pub use property::Property;
pub use types::{Client, Clients, Holder, Time, Token};
