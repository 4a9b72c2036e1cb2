//! この章の規則。タイムスタンプ、レプリカ、応答の選び方、保証のモニター。

use anyhow::Result;
use leaderless::Writer::{A, B};
use leaderless::*;
use model_check::{Narrate as _, judge};
use model_types::{Nodes, Token};
use pinning::{NoCounterexample as _, explore};

/// 1 つの整数に詰められる、シーケンス番号とトークンの上限。
const MAX_COUNTER: u64 = (1 << Timestamp::COUNTER_BITS) - 1;
const MAX_TOKEN: u64 = (1 << Timestamp::TOKEN_BITS) - 1;

/// トークン `token` での、`counter` 回目の書き込みのタイムスタンプ。
fn stamp(token: u64, counter: u64) -> Timestamp {
    Timestamp { token: Token(token), counter }
}

/// 在庫を `stock` にする書き込み。残りの引数は [`stamp`] と同じである。
fn write(stock: u32, token: u64, counter: u64) -> Versioned {
    Versioned { stock, timestamp: stamp(token, counter) }
}

#[test]
fn the_first_write_of_a_new_holder_is_newer_than_every_write_before() {
    assert!(stamp(2, 1) > stamp(1, u64::MAX));
    assert!(stamp(2, 2) > stamp(2, 1));
}

#[test]
fn a_packed_timestamp_keeps_the_order() -> Result<()> {
    // トークンとシーケンス番号の組を、古い順に並べる。
    let ordered = [
        (0, 0),
        (0, 1),
        (0, MAX_COUNTER),
        (1, 0),
        (1, MAX_COUNTER),
        (2, 1),
        (MAX_TOKEN, MAX_COUNTER),
    ];
    let mut packed = Vec::new();
    for (token, counter) in ordered {
        packed.push(stamp(token, counter).pack()?);
    }
    assert!(packed.is_sorted_by(|one, next| one < next), "{packed:?}");
    assert_eq!(stamp(2, 1).pack()?, 2_097_153, "本文の USING TIMESTAMP の値");
    assert_eq!(packed.last(), Some(&(i64::MAX as u64)), "符号つきの整数を、使い切る");
    Ok(())
}

#[test]
fn a_timestamp_beyond_either_limit_is_not_packed() {
    assert_eq!(
        stamp(1, MAX_COUNTER + 1).pack(),
        Err(TooLarge::Counter(MAX_COUNTER + 1)),
        "あふれたシーケンス番号がトークンの桁に入り、書き込みの順序が狂う"
    );
    assert_eq!(
        stamp(MAX_TOKEN + 1, 1).pack(),
        Err(TooLarge::Token(MAX_TOKEN + 1)),
        "あふれたトークンが符号の桁に入り、新しい書き込みが古く見える"
    );
}

#[test]
fn a_replica_keeps_the_newer_write_in_whatever_order_they_arrive() {
    let old = write(97, 1, 9);
    let new = write(95, 2, 1);
    let mut replica = Replica { stored: write(100, 1, 1) };
    assert!(replica.write(new));
    assert!(!replica.write(old), "古いほうは拒否する");
    assert_eq!(replica.stored, new);
    assert!(replica.write(new), "もう一度届いた書き込みは、受理する");
}

#[test]
fn a_replica_that_has_not_seen_the_new_holder_accepts_the_old_one() {
    let mut replica = Replica { stored: write(100, 1, 1) };
    assert!(replica.write(write(97, 1, 2)));
}

#[test]
fn a_read_chooses_by_the_timestamp_and_not_by_the_number_of_replicas() {
    let old = write(97, 1, 9);
    let new = write(95, 2, 1);
    assert_eq!(newest(&[old, new, old]), Some(new));
    assert_eq!(newest(&[]), None);
}

/// 起きたことの列で、破れた保証。破れた順。
fn broken(events: &[Event]) -> Vec<Guarantee> {
    judge(&GuaranteeMonitor, events)
        .into_iter()
        .map(|(_, guarantee)| Guarantee::ALL[guarantee])
        .collect()
}

#[test]
fn a_read_is_stale_only_after_a_newer_write_is_done() {
    use Event::{Done, Read};
    // 初めの在庫は 100 で、A は 97 を、B は 95 を書く。
    assert_eq!(broken(&[Read(100), Read(95), Done(A), Read(97), Done(B), Read(95)]), []);
    for (done, stale) in [(A, 100), (B, 100), (B, 97)] {
        assert_eq!(broken(&[Done(done), Read(stale)]), [Guarantee::DoneIsRead]);
    }
}

#[test]
fn a_zombie_is_noticed_when_it_succeeds_after_the_new_holder() {
    assert_eq!(broken(&[Event::Done(A), Event::Done(B)]), []);
    assert_eq!(broken(&[Event::Done(B), Event::Done(A)]), [Guarantee::ZombieNeverSucceeds]);
}

#[test]
fn a_write_is_done_once_and_a_refusal_does_not_count() -> Result<()> {
    // B の書き込みは 3 つのレプリカがすべて受理し、あとから届く A の書き込みはすべて拒否する。
    let actions = [Action::Write(B, Nodes::first(3)), Action::Write(A, Nodes::first(3))];
    let events = Cluster::QUORUM.replay(&actions)?.into_iter().flat_map(|step| step.events);
    let done: Vec<_> = events.filter(|event| matches!(event, Event::Done(_))).collect();
    assert_eq!(done, [Event::Done(B)]);
    Ok(())
}

#[test]
fn two_writes_from_the_same_stock_both_succeed_and_one_is_lost() -> Result<()> {
    let [all, two] = [3, 2].map(Nodes::first);
    let actions = [Action::Write(A, all), Action::Write(B, all), Action::Read(two)];
    let run = Cluster::QUORUM.replay(&actions)?;
    assert!(run[0].events.contains(&Event::Done(A)));
    assert!(run[1].events.contains(&Event::Done(B)));
    assert_eq!(run[2].events, [Event::Read(95)], "3 個と 5 個を引いたのに、92 にならない");
    Ok(())
}

#[test]
fn a_quorum_that_nobody_can_gather_earns_no_tick() -> Result<()> {
    let cluster = Cluster { writes: REPLICAS + 1, ..Cluster::QUORUM };
    let report = explore("W = 4", &cluster, &GuaranteeMonitor, |_| false)?;
    assert_eq!(report.cell("成り立つ"), "✗ A が書けない");
    let run = cluster.draw("", &[Action::Write(B, Nodes::first(REPLICAS))])?;
    assert_eq!(run.outcome, "誰も書き込みに成功しなかった");
    Ok(())
}

#[test]
fn a_write_cannot_land_before_it_is_sent_or_twice() {
    let write = Action::Write(A, Nodes::NONE);
    let land = Action::Land(A, 0);
    assert!(Cluster::QUORUM.replay(&[write, land]).is_ok());
    assert!(Cluster::QUORUM.replay(&[land]).is_err());
    assert!(Cluster::QUORUM.replay(&[write, land, land]).is_err());
}
