//! 成績表が、本文の説明どおりであること。取り直して起きたことが変われば、本文も直す。

use anyhow::{Context as _, Result};
use redis_lock::Recorded;
use redis_lock::libraries::{LIBRARIES, PYTHON_REDIS_LOCK, SHEDLOCK};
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
    // snapshots に置くと、章にない図のものとして消される。
    insta::with_settings!({ snapshot_path => "terminal" }, {
        insta::assert_snapshot!("card", card.summary());
    });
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

#[test]
fn the_libraries_fail_only_where_the_page_says() -> Result<()> {
    let mut found = Vec::new();
    for library in LIBRARIES {
        let failing = failing(library.recorded)?;
        found.extend((!failing.is_empty()).then_some((library.recorded.name, failing)));
    }
    let expected = [
        ("python-redis-lock", vec![ZombieAgain, WaitCrash, ReorderRelease]),
        ("proper-lockfile", vec![ZombieRelease]),
        ("redisson", vec![CancelAcquire]),
        ("shedlock", vec![SweepRelease, SweepRenew, SweepAcquire]),
        ("etcd-mutex", vec![SweepRelease, SweepAcquire, CancelAcquire]),
        (
            "etcdctl-lock",
            vec![
                ZombieRenew,
                ZombieRevive,
                SweepRenew,
                ToldPause,
                ToldHole,
                ToldCut,
                PauseAlone,
                WaitZombie,
            ],
        ),
    ];
    assert_eq!(found, expected);
    Ok(())
}

#[test]
fn a_cause_is_no_longer_listed_once_its_scenarios_pass() -> Result<()> {
    let mut mended = SHEDLOCK;
    mended.recorded = STEPS[5];
    assert_eq!(mended.found()?, chart::Status::Safe.cell("不具合は見つからず").to_string());
    Ok(())
}

#[test]
fn the_libraries_are_held_up_at_the_requests_that_the_page_names() -> Result<()> {
    for (library, scenario, command) in [
        (PYTHON_REDIS_LOCK, ReorderRelease, "EVALSHA"),
        (SHEDLOCK, SweepAcquire, "COMMIT"),
        (SHEDLOCK, SweepRenew, "COMMIT"),
        (SHEDLOCK, SweepRelease, "COMMIT"),
    ] {
        let (fault, request) = trapped(library.recorded, scenario)?;
        assert!(fault == Fault::Delay && request.contains(command), "{scenario:?}: {request}");
    }
    Ok(())
}

/// 一覧は節へリンクするために原稿の表にしてあり、そこへ引けるのはセルの言葉だけである。
#[test]
fn the_signs_in_the_list_of_libraries_are_those_of_the_cards() -> Result<()> {
    let page = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../book/redis-lock_libraries.md");
    let page = std::fs::read_to_string(page)?;
    for library in LIBRARIES {
        let status = chart::Cell::read(&library.found()?).status;
        let sign = status.map_or("`!`", chart::Status::sign);
        let cell = format!("| {sign} {{{{=libraries {} 結果}}}} |", library.recorded.label);
        assert!(page.contains(&cell), "一覧に {cell} がない");
    }
    Ok(())
}
