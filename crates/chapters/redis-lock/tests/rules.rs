//! 成績表が、本文の説明どおりであること。取り直して起きたことが変われば、本文も直す。

use anyhow::{Context as _, Result};
use redis_lock::Recorded;
use redis_lock::steps::{DURABLE, STEPS};
use report_card::Scenario::{self, *};
use report_card::{Event, Fault, Problem, Verdict};

fn failing(step: Recorded) -> Result<Vec<Scenario>> {
    let results = step.card()?.results.into_iter();
    Ok(results.filter(|it| it.verdict.is_failure()).map(|it| it.scenario).collect())
}

/// `scenario` の証拠の中で、故障を起こされたリクエスト。
fn trapped(step: Recorded, scenario: Scenario) -> Result<(Fault, String)> {
    let finding = step.outcome(scenario)?.finding.context("何も見つかっていない")?;
    let mut requests = finding.witness.into_iter().filter_map(|it| match it.event {
        Event::Fault { fault, request, .. } if !request.is_empty() => Some((fault, request)),
        _ => None,
    });
    requests.next().context("捕まえたリクエストがない")
}

#[test]
fn every_step_mends_what_it_is_meant_to() -> Result<()> {
    let zombies = [ZombieRelease, SweepRelease, ZombieRenew, SweepRenew];
    assert_eq!(failing(STEPS[0])?, [&zombies[..], &[SweepAcquire]].concat());
    assert_eq!(failing(STEPS[1])?, zombies);
    assert_eq!(failing(STEPS[2])?, [SweepRelease, SweepRenew]);
    assert_eq!(failing(STEPS[3])?, []);
    assert_eq!(failing(STEPS[4])?, [StaleWrite, StaleWriteEarly]);
    Ok(())
}

#[test]
fn the_sweeps_break_the_lock_between_its_commands() -> Result<()> {
    for (step, scenario, fault, command) in [
        (STEPS[0], SweepAcquire, Fault::LoseReply, "SETNX"),
        (STEPS[2], SweepRelease, Fault::Delay, "DEL"),
        (STEPS[2], SweepRenew, Fault::Delay, "PEXPIRE"),
    ] {
        let (found, request) = trapped(step, scenario)?;
        assert!(found == fault && request.contains(command), "{scenario:?}: {found:?} {request}");
    }
    // もう 1 回は、PEXPIRE の前で落とした実行である。
    assert_eq!(STEPS[0].outcome(SweepAcquire)?.hits, 2);
    Ok(())
}

#[test]
fn the_last_step_leaves_only_the_limits_of_leases_and_of_the_server() -> Result<()> {
    let card = STEPS[5].card()?;
    assert_eq!(card.results.len(), Scenario::ALL.len());
    assert_eq!(card.verdict(), Verdict::Setting);
    insta::assert_snapshot!("card", card.summary());
    Ok(())
}

#[test]
fn a_disk_mends_the_restart_but_not_the_failover() -> Result<()> {
    let left = DURABLE.card()?.results.into_iter().filter(|it| it.verdict >= Verdict::Setting);
    assert_eq!(left.map(|it| it.scenario).collect::<Vec<_>>(), [Failover, FailoverToken]);
    let problem = |scenario| DURABLE.outcome(scenario).map(|it| it.finding.map(|it| it.problem));
    assert_eq!(problem(Failover)?, Some(Problem::Forgotten));
    assert_eq!(problem(FailoverToken)?, Some(Problem::TokenReset));
    Ok(())
}
