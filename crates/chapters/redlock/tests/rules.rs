//! Redlock の規則と、3 ノードでの探索。

use std::ops::ControlFlow;

use anyhow::Result;
use model_check::{End, Limits, Model as _, Narrate as _, Strategy, check};
use properties::{Property, PropertyMonitor};
use redlock::Action::{
    self, Acquire, Count, Land, Pause, Read, Release, Renew, Resume, Tick, Write,
};
use redlock::{Cluster, Fault, Flaw, Guard, Node, Random, Recovery, Row, Rules, State};
use sim::Client::{A, B};
use sim::{Nodes, ObservedEvent, Value};

const MINE: Random = Random { by: A, number: 83 };
const OTHER: Random = Random { by: A, number: 51 };
const ALL: Nodes = Nodes::first(3);
/// A が取得して止まり、キーが失効したあとで B が取得する。
const OVERTAKEN: [Action; 8] =
    [Acquire(A, ALL), Count(A, ALL), Pause(A), Tick, Tick, Tick, Acquire(B, ALL), Count(B, ALL)];

/// どの順序でも `property` が守られるか。
fn keeps(cluster: Cluster, property: Property) -> bool {
    let monitor = PropertyMonitor::only(property, cluster.rules.ttl);
    let report = check(&cluster, &monitor, Strategy::Breadth, Limits::NONE, |tally| {
        if tally.broken.is_empty() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    });
    assert!(matches!(report.end, End::Complete | End::Stopped), "{:?}", report.end);
    report.findings.is_empty()
}

/// 最後の手で起きたこと。起こりえない手があれば `None`。
fn play(actions: &[Action]) -> Option<ObservedEvent> {
    let cluster = Cluster { faults: &[Fault::Pause], ..Cluster::new(Rules::new(3, 3)) };
    let mut state = cluster.start();
    actions.iter().try_fold(ObservedEvent::default(), |_, action| cluster.play(&mut state, *action))
}

/// 図の結末の文。
fn outcome(guard: Option<Guard>, actions: &[Action]) -> Result<String> {
    let cluster = Cluster { guard, faults: &[Fault::Pause; 2], ..Cluster::new(Rules::new(3, 3)) };
    Ok(cluster.draw("", actions)?.outcome)
}

#[test]
fn validity_needs_a_majority_and_time_left() {
    assert_eq!([1, 2, 3, 4, 5].map(|nodes| Rules::new(nodes, 6).quorum), [1, 2, 2, 3, 3]);
    let rules = Rules::new(5, 6);
    assert_eq!(rules.validity(2, 0), None);
    assert_eq!([0, 4, 5, u64::MAX].map(|it| rules.validity(3, it)), [Some(5), Some(1), None, None]);
}

#[test]
fn only_the_same_random_value_renews_and_releases() {
    let mut node = Node::EMPTY;
    assert!(node.set(MINE, 0, 6) && !node.set(OTHER, 0, 6));
    assert!(!node.renew(OTHER, 1, 6) && !node.release(OTHER));
    assert!(node.renew(MINE, 2, 6));
    assert_eq!(node.key.map(|key| key.expiry), Some(8));
    assert!(node.release(MINE) && !node.renew(MINE, 3, 6));
}

#[test]
fn a_restarted_node_grants_nothing_while_it_waits() {
    let mut node = Node::EMPTY;
    node.restart(Recovery::Wait(6), 1);
    node.expire(6);
    assert!(!node.set(MINE, 6, 6));
    node.expire(7);
    assert!(node.set(MINE, 7, 6));
}

#[test]
fn the_state_tells_the_grants_while_waiting_and_the_deadline_while_holding() -> Result<()> {
    let cluster = Cluster { faults: &[Fault::Pause], ..Cluster::new(Rules::new(3, 6)) };
    let two = Nodes::first(2);
    let run = cluster.replay(&[Acquire(A, two), Tick, Count(A, two), Pause(A)])?;
    let seen = |it: State| (it.now(), it.granted(A), it.deadline(A), it.faults());
    assert_eq!(seen(run[0].after), (0, Some(two), None, 0));
    // 期限は、送った時刻から数えた TTL より、マージンの分だけ早い。
    assert_eq!(seen(run[3].after), (1, None, Some(6 - 1), 1));
    Ok(())
}

#[test]
fn a_retry_comes_only_after_the_release_and_the_delay() {
    let failed = [Acquire(B, ALL), Count(B, Nodes::NONE)];
    let retries =
        |between: &[Action]| play(&[&failed, between, &[Acquire(B, ALL)]].concat()).is_some();
    assert!(!retries(&[Tick, Tick]) && !retries(&[Release(B, ALL), Tick]));
    assert!(retries(&[Release(B, ALL), Tick, Tick]));
}

#[test]
fn a_fresh_random_value_survives_the_late_release_of_a_failed_try() {
    let (n2, two) = (Nodes::only(1), Nodes::first(2));
    let failed = [Acquire(A, n2), Count(A, n2), Release(A, n2), Tick];
    let retried = [Acquire(A, two), Count(A, two), Land(A, 1, 0), Acquire(B, ALL)];
    let b_succeeds_on =
        |nodes| play(&[&failed[..], &retried, &[Count(B, nodes)]].concat()).is_some();
    assert!(b_succeeds_on(Nodes::only(2)) && !b_succeeds_on(Nodes::of([0, 2])));
}

#[test]
fn an_answer_to_an_earlier_request_is_not_counted() {
    let two = Nodes::first(2);
    let actions =
        |replied| [Acquire(A, two), Count(A, two), Renew(A, two), Land(A, 0, 2), Count(A, replied)];
    assert!(play(&actions(two)).is_some() && play(&actions(ALL)).is_none());
}

#[test]
fn a_renewal_counted_after_the_deadline_fails() {
    let actions = [
        Acquire(A, ALL),
        Count(A, ALL),
        Tick,
        Renew(A, ALL),
        Pause(A),
        Tick,
        Resume(A),
        Count(A, ALL),
    ];
    assert!(play(&actions).is_some_and(|fact| fact.believers.is_empty()));
}

#[test]
fn a_flaw_in_the_renewal_leaves_the_acquisition_as_it_is() {
    let (mut cluster, one) = (Cluster::new(Rules::new(3, 3)), Nodes::only(0));
    cluster.rules.flaw = Some(Flaw::ExtendsOnOne);
    let mut state = cluster.start();
    cluster.play(&mut state, Acquire(A, one));
    assert!(cluster.play(&mut state, Count(A, one)).is_some_and(|fact| fact.believers.is_empty()));
}

#[test]
fn a_request_that_lands_late_makes_up_the_majority() -> Result<()> {
    let actions = [Acquire(A, Nodes::only(0)), Land(A, 0, 1), Count(A, Nodes::first(2))];
    assert_eq!(outcome(None, &actions[..1])?, "ノードが足りず、誰も取得できなかった");
    assert_eq!(outcome(None, &actions)?, "取得できたのは A だけだった");
    Ok(())
}

#[test]
fn the_outcome_of_an_overlap_speaks_of_updates_only_with_a_row() -> Result<()> {
    assert_eq!(outcome(None, &OVERTAKEN)?, "二重取得は起きたが、有効な持ち主は 1 人だった");
    assert_eq!(outcome(Some(Guard::Same), &OVERTAKEN)?, "二重取得は起きたが、更新は消えなかった");
    Ok(())
}

#[test]
fn a_later_protection_does_not_hide_a_harm() -> Result<()> {
    let harm = [Read(B), Resume(A), Read(A), Pause(A), Write(B)];
    let retry = [Release(B, ALL), Tick, Tick, Acquire(B, ALL), Count(B, ALL)];
    let protection = [Read(B), Resume(A), Write(A)];
    let actions = [&OVERTAKEN[..], &harm, &retry, &protection].concat();
    assert_eq!(outcome(Some(Guard::Same), &actions)?, "いまの持ち主の B が拒否された");
    Ok(())
}

#[test]
fn a_row_takes_only_the_write_of_the_last_mark() {
    let (mut row, value) = (Row::default(), Value { by: A, nth: 1 });
    assert!(row.claim(Guard::Same, 83) && row.claim(Guard::Same, 27));
    assert!(!row.write(Guard::Same, 83, value) && row.write(Guard::Same, 27, value));
    assert!(row.claim(Guard::Token, 27) && !row.claim(Guard::Token, 26));
}

/// 行の守り方の違いは、ノード数によらない。1 ノードなら、毎回すべての順序を調べられる。
#[test]
fn a_mark_keeps_the_updates_and_only_a_token_keeps_the_order_too() {
    let kept = |guard| {
        let one = Cluster { guard: Some(guard), ..Cluster::new(Rules::new(1, 3)) };
        let cluster = Cluster { faults: &[Fault::Pause], sends: [2, 1], horizon: 4, ..one };
        [Property::NoLostUpdate, Property::AcceptedNeverGoBack, Property::NewestServed]
            .map(|property| keeps(cluster, property))
    };
    assert_eq!(kept(Guard::Unguarded), [false, false, true]);
    assert_eq!(kept(Guard::Same), [true, false, false]);
    assert_eq!(kept(Guard::Token), [true, true, true]);
}

/// 2 人が 1 回ずつ取得する範囲で、有効な持ち主が1 人までか。
fn keeps_one_valid(recovery: Recovery, faults: &'static [Fault]) -> bool {
    let rules = Rules::new(3, 3);
    let mut cluster = Cluster { faults, sends: [1, 1], horizon: 4, ..Cluster::new(rules) };
    cluster.rules.recovery = recovery;
    keeps(cluster, Property::OneValid)
}

#[test]
fn a_forgetful_node_makes_two_valid_holders_and_a_pause_does_not() {
    assert!(!keeps_one_valid(Recovery::Forget, &[Fault::Restart]));
    assert!(keeps_one_valid(Recovery::Forget, &[Fault::Pause]));
}

#[test]
fn a_wait_shorter_than_the_validity_does_not_help() {
    assert!(!keeps_one_valid(Recovery::Wait(1), &[Fault::Restart]));
    assert!(keeps_one_valid(Recovery::Wait(3), &[Fault::Restart]));
}

#[test]
fn searches_are_pinned() -> Result<()> {
    Ok(redlock::searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}
