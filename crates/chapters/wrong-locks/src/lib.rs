//! 公開された不具合から作った、壊れたロック、クライアント、資源の図鑑。
//!
//! どれも、正しいものの規則か、クライアントの振る舞いを 1 つだけ替える。性質を破る最短の
//! 手順は、探索が見つける。
//!
//! ```
//! use wrong_locks::{Lock, LockRules, Service, State};
//! use sim::{Client, Event, Holder};
//!
//! struct AnyRelease;
//!
//! impl LockRules for AnyRelease {
//!     fn may_release(&self, state: &State, _asked: Holder) -> bool {
//!         state.lease.is_some()
//!     }
//! }
//!
//! let mut service = Service::new(10, &AnyRelease);
//! service.acquire(Client::A)?;
//! assert_eq!(service.release(Client::B), Event::Released { client: Client::B });
//! # Ok::<(), sim::ActionError>(())
//! ```

mod catalog;
mod line;
mod plans;
mod records;
mod row;
mod rules;
mod service;
mod shared;
mod stories;
mod wrong;

pub use catalog::{
    CATALOG, Case, CaseLock, CaseResource, Counterexample, Entry, Kind, LENGTH, Locking, Setup,
    Shown, Storing,
};
pub use lease::Lock;
pub use line::{Key, Line, LineRules};
pub use records::{Record, RecordRules, Records};
pub use row::{Row, RowRules};
pub use rules::{Right, Rules};
pub use service::{Lease, LockRules, Service, State};
pub use shared::{Shared, SharedRules};
pub use stories::{chapter, recorded, searches};
pub use wrong::*;
