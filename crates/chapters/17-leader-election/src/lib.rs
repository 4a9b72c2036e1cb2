//! リーダー選出。Lease に自分の名前を書けた Pod だけが、ワーカーを動かす。
//!
//! 手順と既定値は、Kubernetes の client-go の `leaderelection` にならう。時間の単位は秒である。
//!
//! 初めに読むのは、選出の規則の `elector.rs` である。
//!
//! ```
//! use leader_election::{Scenario, Timing};
//!
//! assert_eq!(Scenario::CUT.run("").overlap, 0);
//! let timing = Timing { renew_deadline: 14, ..Timing::KUBERNETES };
//! assert_eq!(Scenario { timing, ..Scenario::CUT }.run("").overlap, 3);
//! ```

mod elector;
mod simulation;
mod stock;

pub use elector::{Lease, Timing};
pub use simulation::{Epoch, Incident, Run, Scenario};
pub use stock::{Ending, Stock};
