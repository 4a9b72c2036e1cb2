//! 定期実行ジョブの二重実行と実行漏れを、実行記録で防ぐ。
//!
//! ロックが防ぐのは、ジョブが同時に動くことだけである。同じ回の結果を 2 回反映しないためには、
//! 実行予定時刻を、結果と同じトランザクションで記録する。時刻の単位は秒である。
//!
//! ```
//! use scheduler::{Clocks, LeaseLock, Recorded, Recording, Rule, Slot, Work};
//! use sim::Client::{A, B};
//!
//! let (slot, at) = (Slot::FIRST, Clocks::both(Slot::FIRST.0));
//! let (mut lock, mut record) = (LeaseLock::new(4), Recorded::new(Recording::WithResult, 4));
//! let receipt = lock.claim(A, slot, at).receipt.unwrap_or_default();
//! lock.report(Work { node: A, slot, receipt }, at)?;
//! assert!(lock.claim(B, slot, at).receipt.is_some(), "空いたロックは、誰でも取得できる");
//!
//! let receipt = record.claim(A, slot, at).receipt.unwrap_or_default();
//! assert!(record.apply(Work { node: A, slot, receipt }), "結果と一緒に、実行予定時刻を記録する");
//! record.report(Work { node: A, slot, receipt }, at)?;
//! assert!(record.claim(B, slot, at).receipt.is_none(), "済んだ回は、もう始まらない");
//! # Ok::<(), scheduler::Why>(())
//! ```

mod explored;
mod harm;
mod ledger;
mod model;
mod narrate;
mod rule;
mod rules;
mod scenarios;
mod simulation;
mod slot;
mod stories;

pub use explored::searches;
pub use ledger::{Ledger, LedgerMonitor, Property, Runs};
pub use model::{HORIZON, LEASE, SchedulerModel};
pub use rule::{Answer, Clocks, Done, Drawn, Rule, Why, Work};
pub use rules::{
    Brpop, CronJob, LeaseLock, Quartz, Recorded, Recording, ShedLock, Sqs, SuperFetch,
};
pub use simulation::{Action, Event, Node, Simulation};
pub use slot::{EVERY, Slot};
pub use stories::chapter;
