//! この章が本に載せる図と表。

use golden::{Chapter, Provenance};
use report_card::Scenario::*;

use crate::steps::{self, DURABLE, STEPS};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let timelines = vec![
        STEPS[0].figure(SweepAcquire),
        STEPS[1].figure(ZombieRelease),
        STEPS[2].figure(SweepRelease),
        STEPS[4].figure(StaleWrite),
        DURABLE.figure(Failover),
    ];
    Chapter { name: "redis-lock", timelines, ..Chapter::default() }
        .with_run_table("first", Provenance::Recording, steps::first)
        .with_run_table("steps", Provenance::Recording, steps::mending)
        .with_run_table("writes", Provenance::Recording, steps::writes)
        .with_run_table("server", Provenance::Recording, steps::server)
}
