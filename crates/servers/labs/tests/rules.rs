//! 保存した記録が、本文の主張に合うこと。記録が今も取れることは、`tests/servers.rs` が確かめる。

use anyhow::{Context as _, Result};
use history::{Event, Fault, LockState, Operation, Outcome};
use labs::{ALL, Guard, Lab, Lock, Product, Scenario, Store};

/// Consul の lock-delay の既定値。単位はミリ秒。
const LOCK_DELAY: u64 = 15_000;

/// `operation` で配られたトークン。
fn token(operation: &Operation) -> Option<i64> {
    match operation.event {
        Event::Acquired { token, .. } => token,
        _ => None,
    }
}

/// `operation` が取得の試みなら、文を実行した接続の番号と、取得できたか。
fn attempt(operation: &Operation) -> Option<(usize, bool)> {
    let (Event::Acquired { votes, .. } | Event::Busy(_, votes)) = &operation.event else {
        return None;
    };
    // `votes` は接続ごとの応答で、文を実行した接続だけが `Some` になる。
    let connection = votes.iter().position(Option::is_some)?;
    Some((connection, votes[connection]?))
}

/// リース期間。単位はミリ秒。
fn lease(lab: &Lab) -> u64 {
    lab.lease().as_millis() as u64
}

/// `is_chosen` に当たる実験と、その記録。1 つもなければ、テストが何も確かめないので落とす。
fn chosen(is_chosen: impl Fn(&Lab) -> bool) -> Result<Vec<(&'static Lab, Vec<Operation>)>> {
    let mut all = Vec::new();
    for lab in ALL.iter().filter(|lab| is_chosen(lab)) {
        all.push((lab, lab.recorded()?));
    }
    anyhow::ensure!(!all.is_empty(), "当たる実験がない");
    Ok(all)
}

#[test]
fn every_product_has_a_lab_that_loses_and_one_that_refuses() -> Result<()> {
    for product in Product::ALL {
        let all = chosen(|lab| lab.product() == product)?;
        for outcome in [Outcome::Lost, Outcome::Refused] {
            let is_shown = all.iter().any(|(_, operations)| Outcome::of(operations) == outcome);
            assert!(is_shown, "{product:?} {outcome:?}");
        }
    }
    Ok(())
}

#[test]
fn every_expiry_under_a_pause_loses_an_unguarded_update() -> Result<()> {
    // ロックと同じ接続で書く実験は、接続が切れれば書き込めないので除く。
    let is_unguarded = |lab: &Lab| lab.guard == Guard::Unguarded && lab.store != Store::Connection;
    for (lab, operations) in chosen(|lab| is_unguarded(lab) && lab.scenario == Scenario::Pause)? {
        let has_expired = operations.iter().any(|operation| operation.event == Event::Expired);
        let expected = if has_expired { Outcome::Lost } else { Outcome::Waited };
        assert_eq!(Outcome::of(&operations), expected, "{}", lab.name);
    }
    Ok(())
}

#[test]
fn a_token_guards_exactly_when_it_has_grown() -> Result<()> {
    for (lab, operations) in chosen(|lab| lab.guard == Guard::Token)? {
        let has_grown = operations.iter().filter_map(token).is_sorted_by(|old, new| old < new);
        assert_eq!(Outcome::of(&operations) != Outcome::Lost, has_grown, "{}", lab.name);
    }
    Ok(())
}

#[test]
fn no_lease_is_seen_free_before_its_length() -> Result<()> {
    for (lab, operations) in chosen(|_| true)? {
        // 失効の起きない実験には、確かめることがない。
        let Some(expired) = operations.iter().find(|it| it.event == Event::Expired) else {
            continue;
        };
        // 最初の取得を呼び出した時刻から数える。サーバーが数え始めるのは、それよりあとである。
        let acquired = operations.iter().find(|it| matches!(it.event, Event::Acquired { .. }));
        let expiry = acquired.context(lab.name)?.called + lease(lab);
        assert!(expired.completed >= expiry, "{}", lab.name);
    }
    Ok(())
}

#[test]
fn a_new_etcd_leader_counts_the_whole_lease_again() -> Result<()> {
    for (lab, operations) in chosen(|lab| lab.scenario == Scenario::PauseAndFailover)? {
        let elected =
            operations.iter().find(|it| matches!(it.event, Event::Fault(Fault::Elect, _)));
        let expired = operations.iter().find(|it| it.event == Event::Expired);
        let (elected, expired) = elected.zip(expired).context(lab.name)?;
        assert!(expired.completed >= elected.completed + lease(lab), "{}", lab.name);
    }
    Ok(())
}

#[test]
fn a_lab_that_waits_for_no_expiry_ends_within_its_lease() -> Result<()> {
    use Scenario::{Failover, Race, Restart};
    for (lab, operations) in chosen(|lab| matches!(lab.scenario, Race | Failover | Restart))? {
        let last = operations.last().context(lab.name)?;
        assert!(last.completed < lease(lab), "{}", lab.name);
    }
    Ok(())
}

#[test]
fn consul_waits_for_twice_the_ttl_and_then_for_the_lock_delay() -> Result<()> {
    let is_stopped = |lab: &Lab| lab.product() == Product::Consul && lab.scenario != Scenario::Slow;
    for (lab, operations) in chosen(is_stopped)? {
        // サーバーの起動と、A の読み取りと一時停止と、B の最初の試みは読み飛ばす。
        let [_, acquired, _, _, _, expired, refused, taken, ..] = &operations[..] else {
            anyhow::bail!("{} の記録が短い", lab.name)
        };
        let expiry = acquired.called + 2 * lease(lab);
        assert_eq!(expired.event, Event::Expired, "{}", lab.name);
        assert!(expired.completed >= expiry, "{}", lab.name);

        // lock-delay の間は、キーが空いていても取得できない。
        assert!(matches!(refused.event, Event::Busy(..)), "{}", lab.name);
        assert_eq!(refused.observed.lock_states, [LockState::Free], "{}", lab.name);

        // lock-delay が過ぎてから、B が取得する。
        assert!(matches!(taken.event, Event::Acquired { .. }), "{}", lab.name);
        assert!(taken.completed >= expiry + LOCK_DELAY, "{}", lab.name);
    }
    Ok(())
}

#[test]
fn both_survivors_of_an_etcd_leader_keep_the_key() -> Result<()> {
    use LockState::{Down, Held};
    for (lab, operations) in chosen(|lab| lab.lock == Lock::EtcdCluster)? {
        let faults = operations.iter().filter(|it| matches!(it.event, Event::Fault(..)));
        // 障害の記録は、リーダーの停止と、新しいリーダーの選出の 2 つである。
        let seen: Vec<_> = faults.map(|it| it.observed.lock_states.clone()).collect();
        assert_eq!(seen, [[Down, Held, Held]; 2], "{}", lab.name);
    }
    Ok(())
}

#[test]
fn pgbouncer_grants_twice_exactly_when_the_connection_is_shared() -> Result<()> {
    for (lab, operations) in chosen(|lab| lab.name.starts_with("pgbouncer"))? {
        let attempts = operations.iter().filter_map(attempt);
        // 最初の 2 回は、A と B の試みである。
        // セッションのロックでは、B の文も A と同じ接続 0 で実行されるので、取得できてしまう。
        let by_b = if lab.lock == Lock::PooledSession { (0, true) } else { (1, false) };
        assert_eq!(Vec::from_iter(attempts.take(2)), [(0, true), by_b], "{}", lab.name);
    }
    Ok(())
}

#[test]
fn every_record_is_on_one_clock() -> Result<()> {
    for (lab, operations) in chosen(|_| true)? {
        let times = operations.iter().flat_map(|it| [it.called, it.completed]);
        assert!(times.is_sorted(), "{}", lab.name);
    }
    Ok(())
}
