//! ロックと資源の規則、待ちグラフ、性質のテスト。

use model_check::{Model, Narrate, judge};
use several_locks::Action::{Abort, Expire, Next, TimeOut};
use several_locks::Op::{Acquire, Read, Release, Share, Write};
use several_locks::Property::*;
use several_locks::setups::*;
use several_locks::*;

const CROSSING: [Action; 4] = [Next(A), Next(B), Next(A), Next(B)];

fn turns(clients: &[usize]) -> Vec<Action> {
    clients.iter().copied().map(Next).collect()
}

fn after(setup: Setup, actions: &[Action]) -> <Setup as Model>::State {
    setup.replay(actions).ok().and_then(|mut run| run.pop()).map_or(setup.start(), |it| it.after)
}

fn enabled(setup: Setup, actions: &[Action]) -> Vec<Action> {
    assert!(setup.replay(actions).is_ok(), "{actions:?}");
    let mut listed = Vec::new();
    setup.actions(&after(setup, actions), &mut listed);
    listed
}

fn events(setup: Setup, actions: &[Action]) -> Vec<Event> {
    assert!(setup.replay(actions).is_ok(), "{actions:?}");
    setup.replay(actions).into_iter().flatten().flat_map(|step| step.events).collect()
}

fn broken(setup: Setup, actions: &[Action]) -> Vec<Property> {
    let events = events(setup, actions);
    let all = [NoDeadlock, WithinLimit, NoLostUpdate, ValidAccepted, NoAbort];
    all.into_iter().filter(|property| !judge(property, &events).is_empty()).collect()
}

/// 待ちグラフの矢印を、(待つ側, ロック, 持ち主) で並べたもの。
fn waits(setup: Setup, actions: &[Action]) -> Vec<(usize, usize, usize)> {
    assert!(setup.replay(actions).is_ok(), "{actions:?}");
    setup.waits(&after(setup, actions)).iter().map(|it| (it.client, it.lock, it.holder)).collect()
}

#[test]
fn searches_are_pinned() -> Result<(), golden::Stale> {
    searches().pin(env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn opposite_orders_deadlock_only_when_both_wait() {
    assert_eq!(waits(OPPOSITE, &CROSSING[..2]), []);
    assert_eq!(broken(OPPOSITE, &CROSSING[..3]), []);
    assert_eq!(waits(OPPOSITE, &CROSSING), [(A, Y, B), (B, X, A)]);
    assert_eq!(broken(OPPOSITE, &CROSSING), [NoDeadlock]);
    assert!(!OPPOSITE.step(&mut after(OPPOSITE, &CROSSING), Next(A), &mut Vec::new()));
}

#[test]
fn a_waiter_goes_on_after_the_release_and_finishing_is_no_deadlock() {
    assert_eq!(enabled(EXCLUSIVE, &turns(&[A, B])), [Next(A)]);
    assert_eq!(enabled(EXCLUSIVE, &turns(&[A, B, A, A, A])), [Next(B)]);
    assert_eq!(broken(EXCLUSIVE, &turns(&[A, B, A, A, A, B, B, B, B])), []);
}

#[test]
fn who_takes_all_or_none_waits_with_empty_hands() {
    const JOBS: [Job; 3] =
        [one(&[Acquire(&[Y])]), both(&[Acquire(&[X, Y])]), one(&[Acquire(&[X]), Release])];
    assert_eq!(waits(Setup { jobs: &JOBS, ..OPPOSITE }, &turns(&[A, B, C, C])), [(B, Y, A)]);
}

#[test]
fn a_timeout_ends_any_wait_and_frees_what_was_held() {
    let setup = Setup { has_timeout: true, ..OPPOSITE };
    assert_eq!(enabled(setup, &CROSSING[..3]), [TimeOut(A), Next(B)]);
    let actions = [&CROSSING[..], &[TimeOut(B), Next(A)]].concat();
    assert_eq!((enabled(setup, &actions), broken(setup, &actions)), (vec![Next(A)], vec![NoAbort]));
}

#[test]
fn detection_aborts_only_members_of_a_cycle_that_it_sees() {
    let setup = Setup { jobs: CROWDED.jobs, ..DETECTED };
    assert_eq!(enabled(setup, &turns(&[A, B, A, C])), [Next(B)]);
    assert_eq!(enabled(setup, &turns(&[A, B, A, B, C])), [Abort(A), Abort(B)]);
    assert_eq!(broken(FOREIGN, &CROSSING), [NoDeadlock]);
}

#[test]
fn a_cycle_may_have_any_length() {
    let ring = [(A, B), (B, C), (C, A)].map(|(client, holder)| Wait { client, lock: X, holder });
    assert!(is_in_cycle(&ring, A) && !is_in_cycle(&ring[..2], A));
    assert!(is_in_cycle(&[Wait { client: A, lock: X, holder: A }], A));
}

#[test]
fn a_lease_expires_once_and_only_when_the_setup_lets_it() {
    assert_eq!(enabled(LEASED, &CROSSING[..3]), [Expire(A, X), Next(B)]);
    assert_eq!(enabled(SHARD, &[Next(A)]), [Next(A), Expire(A, X), Next(B)]);
    assert_eq!(enabled(SHARD, &[Next(A), Expire(A, X)]), [Next(A), Next(B)]);
    let actions = [&CROSSING[..], &[Expire(A, X)]].concat();
    assert_eq!(waits(LEASED, &actions), [(A, Y, B)]);
}

#[test]
fn leases_end_a_deadlock_and_only_a_token_per_lock_stops_the_zombie() {
    let zombies = [&CROSSING[..], &[Expire(A, X), Expire(B, Y)], &turns(&[B, A, B, A, B])].concat();
    for guard in [Guard::Unfenced, Guard::First, Guard::Largest] {
        let actions = [&zombies[..], &[Next(A)]].concat();
        assert_eq!(broken(Setup { guard, ..LEASED }, &actions), [WithinLimit, NoLostUpdate]);
    }
    let fenced = Setup { guard: Guard::PerLock, ..LEASED };
    let ending = [Event::Rejected { was_valid: false }, Event::Wrote(B, 0), Event::Wrote(B, 1)];
    assert!(events(fenced, &zombies).ends_with(&ending));
    assert_eq!(enabled(fenced, &zombies), [Next(B)]);
}

#[test]
fn only_a_reentrant_lock_lets_its_holder_in_again() {
    assert_eq!(waits(ONESELF, &turns(&[A, A])), [(A, X, A)]);
    assert_eq!(broken(Setup { locks: UPGRADE.locks, ..ONESELF }, &turns(&[A, A, A])), []);
    assert_eq!(waits(Setup { locks: DETECTED.locks, ..ONESELF }, &turns(&[A, A])), []);
    assert_eq!(ONESELF.locks.len(), 1, "ロックが 1 つでも、デッドロックは起きる");
}

#[test]
fn a_pool_blocks_only_when_it_is_empty() {
    assert_eq!(waits(NESTED, &turns(&[A, B, A])), []);
    assert_eq!(broken(NESTED, &turns(&[A, B, C, A, B, C])), [NoDeadlock]);
}

#[test]
fn the_holder_of_a_lock_waits_for_a_pool_that_its_waiters_emptied() {
    let actions = turns(&[A, B, C, A, B, C]);
    assert_eq!(waits(LOCK_AND_POOL, &actions), [(A, Y, B), (A, Y, C), (B, X, A), (C, X, A)]);
    assert_eq!(broken(LOCK_AND_POOL, &actions), [NoDeadlock]);
}

#[test]
fn sharers_exclude_a_writer_but_not_each_other() {
    const JOBS: [Job; 2] = [one(&[Acquire(&[X]), Release]), one(&[Share(&[X]), Release])];
    assert_eq!(waits(Setup { jobs: &JOBS, ..UPGRADE }, &turns(&[A, B])), [(B, X, A)]);
    assert_eq!(broken(UPGRADE, &turns(&[A, B])), []);
    assert_eq!(waits(UPGRADE, &turns(&[A, B, A, B, A, B])), [(A, X, B), (B, X, A)]);
}

#[test]
fn an_update_is_lost_only_by_who_read_before_another_wrote() {
    assert_eq!(broken(RELOCK, &turns(&[A, A, A, B, B, B, A, A, A, B, B])), [NoLostUpdate]);
    assert_eq!(broken(REREAD, &turns(&[A, A, A, B, B, B, A, A, A, A, B, B, B])), []);
    const AGAIN: [Job; 1] = [one(&[Read, Write, Write])];
    assert_eq!(broken(Setup { jobs: &AGAIN, ..OPPOSITE }, &turns(&[A, A, A])), []);
}

/// 上限は 1。A が取得し、解放し、もう一度解放したあとで、B と C が来る(redisson #5066)。
#[test]
fn a_permit_released_twice_lets_two_in_unless_the_release_names_it() {
    let actions = turns(&[A, A, A, B, C]);
    assert_eq!(broken(RELEASED_TWICE, &actions), [WithinLimit]);
    let named = Setup { is_release_anonymous: false, ..RELEASED_TWICE };
    assert_eq!((waits(named, &actions), broken(named, &actions)), (vec![(C, X, B)], vec![]));
    assert_eq!(broken(RELEASED_TWICE, &turns(&[A, A, B, A, C])), [WithinLimit], "B の取得のあと");
    assert_eq!(waits(RELEASED_TWICE, &turns(&[A, A, B, C])), [(C, X, B)], "1 回なら増えない");
}

#[test]
fn one_largest_token_rejects_a_valid_permit_and_one_per_slot_does_not() {
    let actions = turns(&[A, B, B, A]);
    assert_eq!(broken(PERMITS, &actions), [ValidAccepted]);
    const SLOTS: [Job; 2] =
        [PERMITS.jobs[A], Job { ops: &[Acquire(&[Y]), Write], rows: &[(1, Y)] }];
    let slots = Setup { locks: OPPOSITE.locks, jobs: &SLOTS, has_one_counter: true, ..PERMITS };
    assert_eq!(broken(slots, &actions), []);
}

#[test]
fn tokens_of_two_shards_compare_only_when_one_counter_issues_them() {
    let (setup, actions) =
        (Setup { guard: Guard::PerLock, ..RESHARDED }, turns(&[A, B, A, B, B, A]));
    assert_eq!(broken(setup, &actions), [NoLostUpdate]);
    let one_counter = Setup { has_one_counter: true, ..setup };
    assert_eq!(broken(one_counter, &actions), [ValidAccepted], "A のリースは有効である");
}

#[test]
fn every_violation_has_its_name() {
    let names = [NoDeadlock, WithinLimit, NoLostUpdate, ValidAccepted, NoAbort];
    let expected = ["デッドロック", "二重取得", "更新の消失", "誤った拒否", "中断"];
    assert_eq!(names.map(Property::violation), expected);
}
