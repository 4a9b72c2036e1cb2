//! この章が本に載せる図と表。

use golden::{Chapter, Provenance};
use report_card::Scenario::*;

use crate::libraries::{self, ETCDCTL_LOCK, LIBRARIES, PYTHON_REDIS_LOCK, SHEDLOCK};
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
        PYTHON_REDIS_LOCK.recorded.figure(ReorderRelease),
        SHEDLOCK.recorded.figure(SweepAcquire),
        ETCDCTL_LOCK.recorded.figure(ToldHole),
    ];
    let chapter = Chapter { name: "redis-lock", timelines, ..Chapter::default() }
        .with_run_table("first", Provenance::Recording, steps::first)
        .with_run_table("steps", Provenance::Recording, steps::mending)
        .with_run_table("writes", Provenance::Recording, steps::writes)
        .with_run_table("server", Provenance::Recording, steps::server)
        .with_run_table("libraries", Provenance::Recording, libraries::overview);
    LIBRARIES.iter().fold(chapter, |chapter, library| {
        chapter.with_run_table(&library.key(), Provenance::Recording, || library.table())
    })
}
