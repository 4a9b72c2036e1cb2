//! Redlock の規則と、3 ノードでの探索。

use anyhow::Result;
use model_check::Narrate as _;
use model_types::Client::{A, B};
use model_types::{Nodes, Property};
use pinning::NoCounterexample as _;
use redlock::Action::{self, Acquire, Count, Land, Pause, Read, Restart, Resume, Tick, Write};
use redlock::{Cluster, Fault, Guard, Recovery, Rules};

// 探索と同じ 3 ノードのすべてと、そのうちの N1 と N2。
const ALL: Nodes = Nodes::first(3);
const TWO: Nodes = Nodes::first(2);

// ノードの添字。
const N1: usize = 0;
const N3: usize = 2;

/// 3 ノードで、TTL が 3 秒のモデル。
fn three_nodes() -> Cluster {
    Cluster::new(3, 3)
}

/// `before` のあとで B がすべてのノードに `SET` を送ったとき、成功するノードの数。
fn grants_to_b(cluster: Cluster, before: &[Action]) -> Result<Option<usize>> {
    let run = cluster.replay(&[before, &[Acquire(B, ALL)]].concat())?;
    Ok(run.last().and_then(|it| it.after.granted(B)).map(Nodes::len))
}

#[test]
fn validity_needs_more_than_half_of_all_nodes() {
    for (nodes, majority) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3)] {
        let rules = Rules { nodes, ttl: 6, margin: 1 };
        let least = (0..=nodes).find(|granted| rules.validity(*granted, 0).is_some());
        assert_eq!(least, Some(majority), "{nodes} ノードでは、{majority} 台から取得できるはず");
    }
}

#[test]
fn validity_is_what_the_elapsed_time_and_the_margin_leave() {
    let rules = Rules { nodes: 5, ttl: 6, margin: 1 };
    // TTL の 6 からマージンの 1 を引いた 5 が、経過時間の分だけ減る。0 になれば失敗である。
    // 成功したノードは、過半数の 3 つに固定する。
    let left = [0, 4, 5, 6, u64::MAX].map(|elapsed| rules.validity(3, elapsed));
    assert_eq!(
        left,
        [Some(5), Some(1), None, None, None],
        "TTL 6 秒、マージン 1 秒で、0、4、5 秒とそれ以上たったときの残り。0 秒なら失敗(None)のはず"
    );
}

#[test]
fn a_key_lives_for_the_ttl_from_when_it_landed() -> Result<()> {
    // TTL は 3 秒である。N1 と N2 のキーは 3 秒に、1 秒遅れて届いた N3 のキーは 4 秒に失効する。
    let actions = [Acquire(A, TWO), Tick, Land(A, N3), Tick, Tick, Tick];
    // 4、5、6 手目のあとは、それぞれ 2、3、4 秒の時点である。
    for (steps, free) in [(4, 0), (5, 2), (6, 3)] {
        assert_eq!(grants_to_b(three_nodes(), &actions[..steps])?, Some(free), "{steps}");
    }
    Ok(())
}

#[test]
fn a_restarted_node_grants_nothing_until_the_ttl_is_over() -> Result<()> {
    let cluster =
        Cluster { recovery: Recovery::Wait, fault: Some(Fault::Restart), ..three_nodes() };
    // 再起動した N1 は、TTL の 3 秒がたつと、成功するノードに加わる。
    assert_eq!(grants_to_b(cluster, &[Restart(N1), Tick, Tick])?, Some(2));
    assert_eq!(grants_to_b(cluster, &[Restart(N1), Tick, Tick, Tick])?, Some(3));
    Ok(())
}

#[test]
fn a_written_scenario_goes_on_after_the_remedy_has_stopped_b() -> Result<()> {
    let cluster =
        Cluster { recovery: Recovery::Wait, guard: Some(Guard::Unguarded), ..three_nodes() };
    let a_holds = [Acquire(A, TWO), Count(A, TWO), Restart(N1)];
    let b_tries = [Acquire(B, ALL), Count(B, ALL), Read(B), Write(B)];
    let timeline = cluster.draw("", &[&a_holds[..], &b_tries].concat())?;
    assert_eq!(timeline.outcome, "B は過半数に届かず、取得できたのは A だけだった");
    Ok(())
}

#[test]
fn only_a_running_holder_notices_its_deadline() -> Result<()> {
    let cluster = Cluster { fault: Some(Fault::Pause), ..three_nodes() };
    // A が 1 秒かけて取得し、続けて `then` を実行したあとの、A の思っている期限。
    let deadline = |then: &[Action]| {
        let run = cluster.replay(&[&[Acquire(A, ALL), Tick, Count(A, ALL)], then].concat())?;
        anyhow::Ok(run.last().and_then(|it| it.after.deadline(A)))
    };

    // 期限は、TTL の 3 秒からマージンの 1 秒を引いた、2 秒の時点である。
    assert_eq!(deadline(&[])?, Some(2));
    // 動いていれば期限でやめるが、止まっている間に過ぎた期限には気づかない。
    assert_eq!(deadline(&[Tick])?, None);
    assert_eq!(deadline(&[Pause(A), Tick, Resume(A)])?, Some(2));
    Ok(())
}

#[test]
fn a_zombie_that_registers_last_is_refused_by_a_token_and_not_by_a_random_value() -> Result<()> {
    let actions = [
        // A は、取得したあと、キーが失効するまで止まる。
        Acquire(A, ALL),
        Count(A, ALL),
        Pause(A),
        Tick,
        Tick,
        Tick,
        // B が取得して、読むと同時に登録する。
        Acquire(B, ALL),
        Count(B, ALL),
        Read(B),
        // B が書く前に、A があとから登録しようとする。
        Resume(A),
        Read(A),
        Write(B),
    ];
    // 同じ手の列を、行の守り方だけを変えて実行し、図の結末を比べる。
    let outcome = |guard| {
        let cluster = Cluster { guard: Some(guard), fault: Some(Fault::Pause), ..three_nodes() };
        cluster.draw("", &actions).map(|timeline| timeline.outcome)
    };
    assert_eq!(outcome(Guard::Random)?, "いまの持ち主の B が拒否された");
    assert_eq!(outcome(Guard::Token)?, "古い持ち主の A を拒否し、在庫には 95 が残った");
    Ok(())
}

#[test]
fn a_range_too_short_for_a_handover_earns_no_tick() -> Result<()> {
    // 時刻が進まなければキーは失効しないので、書けるのは先に取得した 1 人だけである。
    let cluster = Cluster { guard: Some(Guard::Unguarded), horizon: 0, ..three_nodes() };
    let record = redlock::record(cluster, Property::NoLostUpdate)?;
    assert_eq!(record.cell("無事"), "✗ 注文が終わらない");
    Ok(())
}

#[test]
fn small_searches_are_pinned() -> Result<()> {
    Ok(redlock::searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}

#[test]
#[ignore = "大きい探索をすべてやり直す"]
fn weekly_large_searches_are_pinned() -> Result<()> {
    Ok(redlock::searches().pin_afresh(env!("CARGO_MANIFEST_DIR"))?)
}
