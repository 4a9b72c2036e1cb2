//! 実行予定時刻、規則、シミュレーション、探索の記録のテスト。

mod recipes;

use std::ops::ControlFlow;

use model_check::{Broken, Limits, Model as _, Monitor, Narrate as _, Strategy, check, judge};
use scheduler::Action::*;
use scheduler::*;
use sim::Client::{self, A, B, C};

const MONDAY: Slot = Slot::FIRST;
const TUESDAY: Slot = Slot(MONDAY.0 + EVERY);
const WEDNESDAY: Slot = Slot(TUESDAY.0 + EVERY);

fn at(reads: u64) -> Clocks {
    Clocks::both(reads)
}

/// 開始を許可されたジョブ。
fn begin(rule: &mut impl Rule, node: Client, slot: Slot, at: Clocks) -> Option<Work> {
    let receipt = rule.claim(node, slot, at).receipt?;
    Some(Work { node, slot, receipt })
}

/// 手の列を実行して起きたこと。起こりえない手があれば `None`。
fn events<R: Rule>(mut simulation: Simulation<R>, actions: &[Action]) -> Option<Vec<Event>> {
    actions.iter().map(|action| simulation.play(*action)).collect()
}

/// 手の列で破られた性質。起こりえない手があれば `None`。
fn broken<R: Rule>(simulation: Simulation<R>, actions: &[Action]) -> Option<Vec<Property>> {
    let found = judge(&LedgerMonitor, &events(simulation, actions)?).into_iter();
    Some(found.map(|(_, property)| Property::ALL[property]).collect())
}

#[test]
fn a_slot_is_named_by_the_time_it_was_scheduled_for() {
    let edges = [MONDAY.0 - 1, MONDAY.0, TUESDAY.0 - 1, TUESDAY.0];
    assert_eq!(edges.map(Slot::latest), [None, Some(MONDAY), Some(MONDAY), Some(TUESDAY)]);
    assert_eq!(edges.map(Slot::next), [MONDAY, TUESDAY, TUESDAY, WEDNESDAY]);
    assert_eq!(edges.map(|reads| Slot::until(reads).count()), [0, 1, 1, 2]);
    assert_eq!(Slot::next(u64::MAX), Slot(u64::MAX));
    assert_eq!([MONDAY, WEDNESDAY].map(|slot| slot.to_string()), ["月曜 02:00", "水曜 02:00"]);
    assert_eq!(Slot(u64::MAX).to_string(), "月曜 09:00", "最大の時刻でも、あふれない");
}

#[test]
fn only_polling_finds_the_oldest_slot_without_a_record() {
    let mut rows = Recorded::new(Recording::WithResult, 4);
    assert!(rows.apply(Work { node: A, slot: TUESDAY, receipt: 0 }));
    assert_eq!(rows.due(None, at(WEDNESDAY.0)), Some(MONDAY), "最後の記録より前の漏れも見つける");
    let mut rows = rows.without_polling();
    assert_eq!(rows.due(None, at(WEDNESDAY.0)), None);
    assert_eq!(rows.due(Some(WEDNESDAY), at(WEDNESDAY.0)), Some(WEDNESDAY));
}

#[test]
fn shed_lock_is_drawn_as_held_until_just_before_its_deadline() {
    let mut lock = ShedLock::new(4, 0);
    let work = begin(&mut lock, A, MONDAY, at(10)).unwrap();
    assert_eq!([13, 14].map(|now| lock.holds(work, now)), [true, false]);
}

#[test]
fn a_free_lock_starts_the_same_slot_again() {
    let mut lock = LeaseLock::new(4);
    let work = begin(&mut lock, A, MONDAY, at(10)).unwrap();
    let why = Why::Deadline { now: 13, until: 14 };
    assert_eq!(lock.claim(B, MONDAY, at(13)), Answer { receipt: None, why });
    assert!(lock.extend(work, at(13)));
    assert!(lock.claim(B, MONDAY, at(16)).receipt.is_none(), "期限は 17 に延びている");
    assert_eq!(lock.report(work, at(16)), Ok(()));
    let again = begin(&mut lock, B, MONDAY, at(16)).unwrap();
    assert_eq!(lock.report(work, at(16)), Err(Why::NotHolder));
    assert!(!lock.extend(work, at(16)));
    assert_eq!(
        lock.report(again, at(16)),
        Ok(()),
        "前の持ち主の解放では、次の持ち主のロックは外れない"
    );
}

#[test]
fn shed_lock_is_kept_for_lock_at_least_for_by_the_clock_of_the_database() {
    let mut row = ShedLock::new(5, 2);
    let work = begin(&mut row, A, MONDAY, at(10)).unwrap();
    assert_eq!(row.report(work, at(11)), Ok(()));
    assert!(row.claim(B, MONDAY, at(11)).receipt.is_none(), "lockAtLeastFor の間は残る");
    let slow = Clocks { app: 10, shared: 12 };
    assert!(row.claim(B, MONDAY, slow).receipt.is_some(), "期限ちょうどには取得できる");
}

#[test]
fn shed_lock_is_taken_over_after_lock_at_most_for() {
    let mut row = ShedLock::new(5, 0);
    let first = begin(&mut row, A, MONDAY, at(10)).unwrap();
    assert!(row.extend(first, at(14)));
    assert!(row.claim(B, MONDAY, at(18)).receipt.is_none());
    assert!(!row.extend(first, at(19)), "期限ちょうどには、もう延ばせない");
    let second = begin(&mut row, B, MONDAY, at(19)).unwrap();
    assert!(!row.extend(first, at(20)), "ほかのサーバーの行は延ばせない");
    assert_eq!(row.report(first, at(20)), Err(Why::NotHolder));
    assert!(row.claim(A, TUESDAY, at(20)).receipt.is_none(), "前の持ち主は、行を空けられない");
    assert_eq!(row.report(second, at(22)), Ok(()));
    assert!(row.claim(A, TUESDAY, at(22)).receipt.is_some());
}

#[test]
fn quartz_compares_the_state_and_not_the_slot() {
    let mut row = Quartz::default();
    assert_eq!((row.due(None, at(9)), row.due(None, at(10))), (None, Some(MONDAY)));
    assert!(begin(&mut row, B, MONDAY, at(10)).is_some());
    assert_eq!(row.due(None, at(10)), None, "予定は、次の回へ進んだ");
    let why = Why::State("WAITING");
    assert_eq!(row.claim(A, MONDAY, at(10)), Answer { receipt: Some(0), why });
}

#[test]
fn quartz_runs_a_lost_job_again_only_if_it_requests_recovery() {
    for (mut row, due) in [(Quartz::default(), None), (Quartz::requesting_recovery(), Some(MONDAY))]
    {
        let work = begin(&mut row, A, MONDAY, at(10)).unwrap();
        row.lost(work);
        assert_eq!(row.due(None, at(11)), due);
        assert!(begin(&mut row, B, MONDAY, at(11)).is_some());
        assert_eq!(row.due(None, at(11)), None, "再実行は 1 回だけである");
    }
}

#[test]
fn a_cron_job_creates_one_job_for_each_scheduled_time() {
    let mut jobs = CronJob::default();
    assert_eq!(jobs.due(None, at(9)), None);
    assert_eq!(
        jobs.due(None, at(WEDNESDAY.0)),
        Some(WEDNESDAY),
        "逃した回は、いちばん新しいものだけ"
    );
    let work = begin(&mut jobs, A, MONDAY, at(10)).unwrap();
    let exists = Answer { receipt: None, why: Why::Record(true) };
    assert_eq!((jobs.due(None, at(10)), jobs.claim(B, MONDAY, at(10))), (None, exists));
    assert!(jobs.clone().claim(B, TUESDAY, at(20)).receipt.is_some());
    jobs.lost(work);
    assert_eq!(jobs.due(None, at(20)), Some(MONDAY), "失われた Pod は作り直される");
    let work = begin(&mut jobs, B, MONDAY, at(20)).unwrap();
    assert_eq!(jobs.report(work, at(20)), Ok(()));
    assert_eq!(jobs.claim(A, MONDAY, at(20)), exists, "終わっても、名前は残る");
}

#[test]
fn a_received_message_comes_back_when_its_visibility_timeout_has_passed() {
    let mut queue = Sqs::new(4);
    assert_eq!((queue.due(None, at(9)), queue.due(None, at(10))), (None, Some(MONDAY)));
    let first = begin(&mut queue, A, MONDAY, at(10)).unwrap();
    assert_eq!((queue.due(None, at(13)), queue.claim(B, MONDAY, at(13)).receipt), (None, None));
    assert!(queue.extend(first, at(13)));
    assert_eq!(queue.due(None, at(16)), None);
    assert!(!queue.extend(first, at(17)), "過ぎたあとでは、延ばせない");
    assert_eq!(queue.due(None, at(17)), Some(MONDAY));
    let second = begin(&mut queue, B, MONDAY, at(17)).unwrap();
    assert!(!queue.extend(first, at(18)));
    assert_eq!(queue.report(first, at(18)), Err(Why::OldReceipt));
    assert_eq!(queue.due(None, at(21)), Some(MONDAY), "古い受信ハンドルでは、消えない");
    assert_eq!(queue.report(second, at(22)), Ok(()));
    assert_eq!(queue.due(None, at(TUESDAY.0)), Some(TUESDAY), "あとの回は、別のメッセージである");
}

#[test]
fn a_popped_job_is_lost_with_its_worker_unless_a_copy_was_kept() {
    fn after_a_crash(mut queue: impl Rule) -> Option<Slot> {
        assert_eq!((queue.due(None, at(9)), queue.due(None, at(10))), (None, Some(MONDAY)));
        let work = begin(&mut queue, A, MONDAY, at(10)).unwrap();
        assert_eq!((queue.due(None, at(10)), queue.claim(B, MONDAY, at(10)).receipt), (None, None));
        queue.lost(work);
        queue.due(None, at(10))
    }
    assert_eq!(
        (after_a_crash(Brpop::new()), after_a_crash(SuperFetch::new())),
        (None, Some(MONDAY))
    );
}

/// A のジョブがリースより長引き、引き継いだ B が先に結果を反映したとき、それぞれの結果が残るか。
fn overtaken(recording: Recording) -> Option<[bool; 2]> {
    let mut rows = Recorded::new(recording, 4);
    let first = begin(&mut rows, A, MONDAY, at(10))?;
    assert_eq!(rows.claim(B, MONDAY, at(13)).receipt, None, "{recording:?}");
    let second = begin(&mut rows, B, MONDAY, at(14))?;
    let kept = [rows.apply(second), rows.apply(first)];
    let reported = [first, second].map(|work| rows.report(work, at(15)));
    assert_eq!(reported, [Err(Why::NotHolder), Ok(())], "{recording:?}");
    Some(kept)
}

#[test]
fn a_record_made_with_the_result_undoes_the_second_result() {
    assert_eq!(overtaken(Recording::Before), None, "始める前に記録した回は、引き継がれない");
    assert_eq!(overtaken(Recording::After), Some([true, true]));
    assert_eq!(overtaken(Recording::WithResult), Some([true, false]));
}

#[test]
fn a_slot_is_recorded_before_the_work_with_its_result_or_after_it() {
    for (recording, recorded) in [
        (Recording::Before, [true, true, true]),
        (Recording::WithResult, [false, true, true]),
        (Recording::After, [false, false, true]),
    ] {
        let mut rows = Recorded::new(recording, 4);
        let is_recorded = |rows: &mut Recorded| rows.due(None, at(10)).is_none();
        let work = begin(&mut rows, A, MONDAY, at(10)).unwrap();
        let begun = is_recorded(&mut rows);
        assert!(rows.apply(work));
        let applied = is_recorded(&mut rows);
        assert_eq!(rows.report(work, at(10)), Ok(()));
        assert_eq!([begun, applied, is_recorded(&mut rows)], recorded, "{recording:?}");
    }
}

#[test]
fn a_recorded_slot_is_neither_due_nor_granted() {
    for recording in [Recording::Before, Recording::After, Recording::WithResult] {
        let mut rows = Recorded::new(recording, 4);
        let work = begin(&mut rows, A, MONDAY, at(10)).unwrap();
        assert!(rows.extend(work, at(13)));
        assert!(rows.apply(work));
        assert_eq!(rows.report(work, at(16)), Ok(()));
        let exists = Answer { receipt: None, why: Why::Record(true) };
        assert_eq!((rows.due(None, at(19)), rows.claim(B, MONDAY, at(19))), (None, exists));
        assert_eq!(rows.due(None, at(TUESDAY.0)), Some(TUESDAY));
        assert!(
            rows.claim(A, TUESDAY, at(20)).receipt.is_some(),
            "拒否したあと、ロックは空いている"
        );
    }
}

#[test]
fn the_printed_sql_counts_each_run_once() -> anyhow::Result<()> {
    let db = rusqlite::Connection::open_in_memory()?;
    db.execute_batch("CREATE TABLE items (id INT, stock INT); INSERT INTO items VALUES (42, 10)")?;
    recipes::each_run_counts_once(|sql| {
        if sql.starts_with("WITH") {
            return Ok(db
                .prepare(sql)?
                .query_map([], |row| row.get(0))?
                .collect::<Result<_, _>>()?);
        }
        if sql.starts_with("SELECT") {
            return Ok(vec![db.query_row(sql, [], |row| row.get::<_, i64>(0))?.to_string()]);
        }
        db.execute_batch(sql)?;
        Ok(Vec::new())
    })
}

#[test]
fn a_timer_fires_once_by_the_clock_of_its_server() {
    let simulation = Simulation::new(LeaseLock::new(4)).with_clock(B, -3);
    let told = events(simulation, &[Wait(10), Look(A), Look(B), Wait(3), Look(B)]).unwrap();
    let found =
        [Event::Found(A, MONDAY), Event::NothingDue(B), Event::Waited, Event::Found(B, MONDAY)];
    assert_eq!(told[1..], found);
    let simulation = Simulation::new(LeaseLock::new(4));
    let actions = [Wait(10), Wake(A), Finish(A), Wake(A), Wait(EVERY), Look(A)];
    let told = events(simulation, &actions).unwrap();
    assert_eq!((told[3], told[5]), (Event::NothingDue(A), Event::Found(A, TUESDAY)));
}

#[test]
fn the_timer_of_a_server_that_is_down_does_not_fire() {
    let actions = [Wait(9), Crash(A), Wait(1), Restart(A), Wake(A), Wait(EVERY), Look(A)];
    let told = events(Simulation::new(LeaseLock::new(4)), &actions).unwrap();
    assert_eq!((told[4], told[6]), (Event::NothingDue(A), Event::Found(A, TUESDAY)));
}

#[test]
fn what_cannot_happen_is_refused() {
    let impossible: [&[Action]; 23] = [
        &[Wake(C)],
        &[Crash(A), Wake(A)],
        &[Claim(A)],
        &[Wait(10), Look(A), Look(A)],
        &[Wait(10), Wake(A), Wake(A)],
        &[Finish(A)],
        &[Apply(A)],
        &[Report(A)],
        &[Tally(A)],
        &[Wait(10), Wake(A), Report(A)],
        &[Wait(10), Wake(A), Apply(A), Apply(A)],
        &[Wait(10), Wake(A), Apply(A), Finish(A)],
        &[Renew(A)],
        &[Hang(A)],
        &[Wait(10), Wake(A), Hang(A), Hang(A)],
        &[Wait(10), Wake(A), Hang(A), Finish(A)],
        &[Wait(10), Wake(A), Apply(A), Hang(A), Report(A)],
        &[Wait(10), Wake(A), Resume(A)],
        &[Restart(A)],
        &[Crash(A), Crash(A)],
        &[Wait(10), Look(A), Crash(A), Claim(A)],
        &[Wait(10), Look(A), Crash(A), Restart(A), Claim(A)],
        &[Wait(1), Wait(u64::MAX)],
    ];
    for actions in impossible {
        let (last, before) = actions.split_last().unwrap();
        let mut simulation = Simulation::new(LeaseLock::new(4));
        assert!(before.iter().all(|action| simulation.play(*action).is_some()), "{actions:?}");
        assert_eq!(simulation.play(*last), None, "{actions:?}");
    }
}

#[test]
fn a_crash_forgets_the_work_and_that_it_hung() {
    let actions = [
        Wait(10),
        Wake(A),
        Hang(A),
        Crash(A),
        Wait(EVERY),
        Restart(A),
        Wait(EVERY),
        Wake(A),
        Finish(A),
    ];
    let told = events(Simulation::new(LeaseLock::new(4)), &actions).unwrap();
    assert!(matches!(told[3], Event::Crashed(A, Some(Work { slot: MONDAY, .. }))));
    assert!(matches!(told[8], Event::Finished(Work { slot: WEDNESDAY, .. }, Done::Counted)));
}

#[test]
fn progress_is_needed_for_each_renewal() {
    let actions =
        [Wait(10), Wake(A), Renew(A), Tally(A), Renew(A), Renew(A), Tally(A), Hang(A), Renew(A)];
    let told = events(Simulation::new(LeaseLock::new(4)), &actions).unwrap();
    let renewed = told.iter().filter_map(|event| match event {
        Event::Renewed(_, renewed) => Some(*renewed),
        _ => None,
    });
    assert_eq!(renewed.collect::<Vec<_>>(), [None, Some(true), None, Some(true)]);
}

#[test]
fn a_run_settles_when_nobody_has_anything_left_to_start() {
    let settles = |actions: &[Action]| {
        let mut simulation = Simulation::new(Recorded::new(Recording::WithResult, 4));
        assert!(actions.iter().all(|action| simulation.play(*action).is_some()), "{actions:?}");
        simulation.play(Settle).is_some()
    };
    assert!(settles(&[]));
    assert!(!settles(&[Wait(10)]), "月曜の回が残っている");
    assert!(!settles(&[Wait(10), Wake(A)]), "A がジョブをしている");
    assert!(!settles(&[Wait(10), Look(A), Crash(B)]), "A が見つけて、まだ始めていない");
    assert!(!settles(&[Wait(10), Wake(A), Apply(A)]), "A が、完了を知らせていない");
    assert!(settles(&[Wait(10), Wake(A), Finish(A)]));
    assert!(settles(&[Wait(10), Wake(A), Apply(A), Report(A)]));
    assert!(settles(&[Wait(10), Wake(A), Finish(A), Crash(A)]));
    assert!(!settles(&[Crash(A), Crash(B)]), "動いているサーバーがない");
}

#[test]
fn every_property_is_broken_by_what_it_names() {
    use Property::{Alone, AtLeastOnce, AtMostOnce, CountedOnce};
    let lock = || Simulation::new(LeaseLock::new(4));
    let twice = [Wait(10), Wake(A), Finish(A), Wake(B), Finish(B)];
    assert_eq!(broken(lock(), &twice[..3]), Some(vec![]));
    assert_eq!(broken(lock(), &twice[..4]), Some(vec![AtMostOnce]));
    assert_eq!(broken(lock(), &twice), Some(vec![AtMostOnce, CountedOnce]));
    let next_to_it = [Wait(10), Wake(A), Wait(10), Wake(B)];
    assert_eq!(broken(lock(), &next_to_it), Some(vec![AtMostOnce, Alone]));
    let never = [Wait(10), Wake(A), Wake(B), Crash(A), Settle];
    assert_eq!(broken(lock(), &never), Some(vec![AtLeastOnce]));
    assert_eq!(broken(lock(), &[Settle]), Some(vec![]));
    let untold = [Wait(10), Wake(A), Apply(A), Crash(A), Wait(4), Wake(B), Apply(B)];
    let after = Simulation::new(Recorded::new(Recording::After, 4));
    assert_eq!(broken(after, &untold), Some(vec![AtMostOnce, CountedOnce]));
    let taken_over = [Wait(10), Wake(A), Crash(A), Wait(4), Wake(B), Finish(B), Settle];
    let rows = Simulation::new(Recorded::new(Recording::WithResult, 4));
    assert_eq!(broken(rows, &taken_over), Some(vec![AtMostOnce]));
}

#[test]
fn the_ledger_tells_how_often_a_slot_ran() {
    let mut ledger = Ledger::default();
    let mut observe = |event| {
        ledger.observe(&event, &mut Broken::default());
        ledger.is_double()
    };
    let work = |node, slot| Work { node, slot, receipt: 0 };
    let (first, other) = (work(A, MONDAY), work(B, TUESDAY));
    assert!(!observe(Event::Started(first, Why::Free)));
    assert!(observe(Event::Started(other, Why::Free)), "2 つが同時に動いている");
    assert!(!observe(Event::Crashed(B, Some(other))));
    assert!(!observe(Event::Finished(first, Done::Counted)));
    assert!(observe(Event::Started(work(B, MONDAY), Why::Free)), "済んだ回の 2 回目である");
    assert!(!observe(Event::Finished(work(B, MONDAY), Done::Undone)));
    assert!(!observe(Event::Started(work(A, WEDNESDAY), Why::Free)));
    assert!(!observe(Event::Applied(work(A, WEDNESDAY), true)), "あとは、知らせるだけである");
    assert_eq!(ledger.runs(MONDAY), Runs { started: 2, counted: 1 });
    assert_eq!(ledger.runs(TUESDAY), Runs { started: 1, counted: 0 });
    assert_eq!(ledger.runs(WEDNESDAY), Runs { started: 1, counted: 1 });
    assert_eq!(ledger.runs(Slot(WEDNESDAY.0 + EVERY)), Runs::default());
}

#[test]
fn what_has_no_deadline_cannot_be_extended() {
    let work = Work { node: A, slot: MONDAY, receipt: 0 };
    assert!(!CronJob::default().extend(work, at(10)));
    assert!(!Brpop::new().extend(work, at(10)));
}

#[test]
fn a_right_to_work_ends_exactly_at_its_deadline() {
    fn held(mut rule: impl Drawn) -> [(bool, String); 2] {
        assert_eq!(rule.due(Some(MONDAY), at(10)), Some(MONDAY));
        let work = begin(&mut rule, A, MONDAY, at(10)).unwrap();
        let held = [13, 14].map(|now| (rule.holds(work, now), rule.memory(now)[0].1.clone()));
        let other = Work { receipt: work.receipt + 1, ..work };
        assert!(!rule.holds(other, 13), "別のトークンや受信ハンドルは無効である");
        held
    }
    let words = |first: &str, then: &str| [(true, first.to_owned()), (false, then.to_owned())];
    assert_eq!(held(LeaseLock::new(4)), words("A 期限 02:00:04", "(空き)"));
    assert_eq!(held(Recorded::new(Recording::WithResult, 4)), words("A 期限 02:00:04", "(空き)"));
    assert_eq!(held(Sqs::new(4)), words("A 期限 02:00:04", "受信できる"));
}

#[test]
fn a_lock_is_called_expired_from_its_very_deadline() {
    let told = [13, 14].map(|now| Why::Deadline { now, until: 14 }.to_string());
    assert_eq!(told, ["ロック中", "失効済み"]);
}

#[test]
fn a_job_that_has_only_started_is_not_told_as_counted() -> anyhow::Result<()> {
    let model = SchedulerModel { start: Simulation::new(LeaseLock::new(4)), crashes: 0 };
    let timeline = model.draw("始める", &[Wait(10), Wake(A)])?;
    assert_eq!(timeline.outcome, "どのジョブの結果も、まだ反映されていない");
    Ok(())
}

#[test]
fn a_crash_is_offered_only_while_one_is_left() {
    let offered = [0, 1].map(|crashes| {
        let model = SchedulerModel { start: Simulation::new(LeaseLock::new(4)), crashes };
        let mut actions = Vec::new();
        model.actions(&model.start(), &mut actions);
        actions.contains(&Crash(A))
    });
    assert_eq!(offered, [false, true]);
}

#[test]
fn searches_are_pinned() -> anyhow::Result<()> {
    Ok(searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}

/// 性質 0: 実行が終わりまで進まない。
struct NeverSettles;

impl Monitor<Event> for NeverSettles {
    type Memory = ();

    fn start(&self) {}

    fn observe(&self, (): &mut (), event: &Event, broken: &mut Broken) {
        if matches!(event, Event::Settled(_)) {
            broken.add(0);
        }
    }
}

/// 終わりまで進まなければ、実行漏れは見つかりようがない。
#[test]
fn every_explored_rule_settles_after_a_crash() {
    fn reaches(rule: impl Rule) -> bool {
        let mut start = Simulation::new(rule);
        let begun =
            [Wait(10), Wake(A), Crash(A)].iter().all(|action| start.play(*action).is_some());
        let model = SchedulerModel { start, crashes: 0 };
        let watch = |_: &_| ControlFlow::Continue(());
        let report = check(&model, &NeverSettles, Strategy::Breadth, Limits::NONE, watch);
        begun && report.path(0).is_some()
    }
    assert!(reaches(LeaseLock::new(2)) && reaches(Quartz::default()));
    for recording in [Recording::Before, Recording::After, Recording::WithResult] {
        assert!(reaches(Recorded::new(recording, 2)), "{recording:?}");
    }
}
