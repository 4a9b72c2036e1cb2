//! この章の規則。タイムスタンプ、レプリカ、応答の選び方、保証のモニター、探索の記録。

use anyhow::Result;
use chart::Impact;
use leaderless::*;
use model_check::{Narrate as _, judge};
use sim::Client::{self, A, B};
use sim::{Token, Value};

fn stamp(token: u64, counter: u64) -> Timestamp {
    Timestamp { token: Token(token), counter }
}

fn write(by: Client, token: u64, counter: u64) -> Versioned {
    Versioned { value: Value { by, nth: 1 }, timestamp: stamp(token, counter) }
}

fn value(by: Client, nth: u8) -> Value {
    Value { by, nth }
}

#[test]
fn the_first_write_of_a_new_holder_is_newer_than_every_write_before() {
    assert!(stamp(2, 1) > stamp(1, u64::MAX));
    assert!(stamp(2, 2) > stamp(2, 1));
}

#[test]
fn a_packed_timestamp_keeps_the_order_and_never_overflows() -> Result<()> {
    let last = (1 << Timestamp::COUNTER_BITS) - 1;
    let largest = (1 << Timestamp::TOKEN_BITS) - 1;
    let ordered = [(0, 0), (0, 1), (0, last), (1, 0), (1, last), (2, 1), (largest, last)];
    let mut packed = Vec::new();
    for (token, counter) in ordered {
        packed.push(stamp(token, counter).pack()?);
    }
    assert!(packed.is_sorted_by(|one, next| one < next), "{packed:?}");
    assert_eq!(packed.last(), Some(&(i64::MAX as u64)), "符号つきの整数を、使い切る");
    assert_eq!(stamp(1, last + 1).pack(), Err(TooLarge::Counter(last + 1)));
    assert_eq!(stamp(largest + 1, 1).pack(), Err(TooLarge::Token(largest + 1)));
    Ok(())
}

#[test]
fn a_replica_keeps_the_newer_write_in_whatever_order_they_arrive() {
    let (old, new) = (write(A, 1, 9), write(B, 2, 1));
    let mut replica = Replica { stored: write(A, 1, 1) };
    assert!(replica.write(new));
    assert!(!replica.write(old), "古いほうは拒否する");
    assert_eq!(replica.stored, new);
    assert!(replica.write(new), "もう一度届いた書き込みは、受理する");
}

#[test]
fn a_replica_that_has_not_seen_the_new_holder_accepts_the_old_one() {
    let mut replica = Replica { stored: write(A, 1, 1) };
    assert!(replica.write(write(A, 1, 2)));
}

#[test]
fn a_read_chooses_by_the_timestamp_and_not_by_the_number_of_replicas() {
    let (old, new) = (write(A, 1, 9), write(B, 2, 1));
    assert_eq!(newest(&[old, new, old]), Some(new));
    assert_eq!(newest(&[]), None);
}

#[test]
fn a_set_of_replicas_counts_each_of_them_once() {
    let some = Nodes::of([0, 2, 2]);
    assert_eq!((some.len(), some.iter().collect::<Vec<_>>()), (2, vec![0, 2]));
    assert_eq!(some.subsets().count(), 4);
    assert_eq!(some.without(Nodes::of([1, 2])), Nodes::only(0));
}

/// 起きたことの列で、破れた保証。破れた順。
fn broken(events: &[Event]) -> Vec<Guarantee> {
    judge(&GuaranteeMonitor, events)
        .into_iter()
        .map(|(_, guarantee)| Guarantee::ALL[guarantee])
        .collect()
}

fn asked(reader: Reader) -> Event {
    Event::Asked { reader, asked: Nodes::NONE, chosen: write(A, 1, 1) }
}

#[test]
fn a_read_is_compared_with_what_was_known_when_it_began() {
    use Event::{Done, Read};
    use Reader::{C, D};
    let b1 = value(B, 1);
    assert_eq!(broken(&[Done(b1), asked(C), Read(C, FIRST)]), [Guarantee::DoneIsRead]);
    assert_eq!(broken(&[asked(C), Done(b1), Read(C, FIRST)]), [], "重なっていれば、どちらでもよい");
    assert_eq!(broken(&[Done(b1), asked(C), Read(C, b1)]), []);
    let again = [asked(C), Read(C, b1), asked(C), Read(C, FIRST)];
    assert_eq!(broken(&again), [Guarantee::OnlyDoneIsRead, Guarantee::ReadStays]);
    let together = [asked(C), asked(D), Done(b1), Read(C, b1), Read(D, FIRST)];
    assert_eq!(broken(&together), []);
}

#[test]
fn a_zombie_is_noticed_after_the_first_write_of_the_new_holder_is_done() {
    let landed = |accepted| Event::Landed { arrived: write(A, 1, 2), node: 2, accepted };
    let [done, late] = [value(B, 1), value(A, 2)].map(Event::Done);
    assert_eq!(broken(&[landed(true), late, done]), []);
    assert_eq!(broken(&[done, landed(false)]), []);
    assert_eq!(broken(&[done, landed(true)]), [Guarantee::ZombieIsRejected]);
    assert_eq!(broken(&[done, late]), [Guarantee::ZombieNeverSucceeds]);
    let own = Event::Landed { arrived: write(B, 2, 2), node: 2, accepted: true };
    assert_eq!(broken(&[done, own, Event::Done(value(B, 2))]), [], "今の持ち主である");
}

#[test]
fn what_cannot_happen_is_not_drawn() {
    let cluster = Cluster { rules: Rules::new(2, 2), writes: 2, reads: 1 };
    let read = Action::Read(Reader::C, Nodes::first(2));
    assert!(cluster.draw("読む", &[read]).is_ok());
    assert!(cluster.draw("2 回読む", &[read, read]).is_err());
    assert!(cluster.draw("送る前に届く", &[Action::Land(A, 2, 0)]).is_err());
}

#[test]
fn an_old_value_of_the_current_holder_is_not_called_a_zombie() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(1, 1), writes: WRITES.len(), reads: 1 };
    let [first, second] = [0, 1].map(|node| Action::Write(B, Nodes::only(node)));
    let timeline =
        cluster.draw("読む", &[first, second, Action::Read(Reader::C, Nodes::only(0))])?;
    assert_eq!(timeline.outcome, "B2 の成功のあとで、古い B1 が返った");
    Ok(())
}

#[test]
fn a_state_tells_what_each_write_waits_for_and_how_many_reads_are_left() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(2, 2), writes: 1, reads: 2 };
    let actions = [Action::Write(B, Nodes::only(0)), Action::Read(Reader::C, Nodes::first(2))];
    let read = &cluster.replay(&actions)?[1];
    assert_eq!(read.after.sent().collect::<Vec<_>>(), [(value(B, 1), Nodes::of([1, 2]), 1)]);
    assert_eq!([read.before.reads_left(), read.after.reads_left()], [2, 1]);
    Ok(())
}

#[test]
fn a_refusal_protects_nothing_when_the_same_step_returns_a_stale_value() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(2, 1), writes: WRITES.len(), reads: 1 };
    let actions = [
        Action::Write(B, Nodes::only(0)),
        Action::Write(B, Nodes::only(2)),
        Action::Read(Reader::C, Nodes::first(2)),
        Action::Land(B, 2, 1),
        Action::Repair(Reader::C, 1),
    ];
    let timeline = cluster.draw("修復を拒否する", &actions)?;
    let impacts: Vec<_> = timeline.steps[5].effects.iter().map(|it| it.impact).collect();
    assert_eq!(impacts, [Impact::Harm]);
    Ok(())
}

#[test]
fn a_write_that_arrives_after_its_own_repair_loses_nothing() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(2, 2), writes: 1, reads: 1 };
    let actions = [
        Action::Write(B, Nodes::first(2)),
        Action::Read(Reader::C, Nodes::of([1, 2])),
        Action::Repair(Reader::C, 2),
        Action::Land(B, 1, 2),
    ];
    assert_eq!(cluster.draw("遅れて届く", &actions)?.outcome, "C には、成功した B1 が返った");
    Ok(())
}

#[test]
fn a_value_that_was_read_but_never_done_is_told_as_rolled_back() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(1, 2), writes: 1, reads: 2 };
    let [first, second] = [0, 1].map(|node| Action::Read(Reader::C, Nodes::only(node)));
    let timeline = cluster.draw("2 回読む", &[Action::Write(B, Nodes::only(0)), first, second])?;
    assert_eq!(timeline.outcome, "一度読めた値が、古い A1 に巻き戻った");
    Ok(())
}

#[test]
fn a_done_value_that_nobody_read_is_told_by_the_replicas_that_hold_it() -> Result<()> {
    let cluster = Cluster { rules: Rules::new(2, 2), writes: 1, reads: 1 };
    let actions = [Action::Read(Reader::C, Nodes::first(2)), Action::Write(B, Nodes::first(2))];
    let timeline = cluster.draw("読んだあとで書く", &actions)?;
    assert_eq!(timeline.outcome, "成功した B1 は、3 ノードのうち 2 つに残った");
    Ok(())
}

#[test]
fn searches_are_pinned() -> Result<()> {
    Ok(searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}
