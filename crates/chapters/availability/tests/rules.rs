//! 配置、取得と選挙の時間、リトライストーム、停止中の方針の規則。

use availability::failover::{LIMIT, failover};
use availability::herd::{Herd, Remedy};
use availability::meanwhile::{Cause, Ending, Policy, run, transfer};
use availability::placement::Zone::{self, East1, East2, West};
use availability::placement::{
    EAST, FIVE_IN_ZONES, Level, Placement, SPREAD, THREE_REGIONS, THREE_ZONES,
};
use availability::reach::{Access, Cuts, Network, Outage, Outcome};
use consensus::{Command, Group, Rules};
use sim::Client::{A, B};
use sim::{Event, Nodes};

#[test]
fn a_failure_is_tolerated_only_if_a_majority_remains_wherever_it_strikes() {
    assert_eq!([Level::Node, Level::Zone, Level::Region].map(|it| SPREAD.tolerates(it)), [2, 1, 1]);
}

#[test]
fn every_link_between_the_nodes_is_tried_both_cut_and_whole() {
    assert_eq!([3, 4, 5].map(|nodes| Cuts::all(nodes).count()), [1 << 3, 1 << 6, 1 << 10]);
}

#[test]
fn the_possible_leaders_are_those_who_win_and_commit_in_the_consensus_chapter() {
    for nodes in [3, 4, 5] {
        for alive in Nodes::first(nodes).subsets() {
            for network in Cuts::all(nodes).map(|cuts| Network::of_nodes(nodes, alive, cuts)) {
                let leads = |node: &usize| {
                    let (mut group, peers) = (Group::new(Rules::new(nodes, 1)), network.0[*node]);
                    group.elect(*node, peers) && group.commit(*node, Command::Noop, peers)
                };
                assert_eq!(network.leaders(), alive.iter().filter(leads).collect());
            }
        }
    }
}

#[test]
fn a_client_that_reaches_only_one_end_of_a_cut_link_depends_on_who_leads() {
    // 0 番と 1 番の間だけが切れている。3 つとも、リーダーを務められる。
    let network = Network(vec![Nodes::of([0, 2]), Nodes::of([1, 2]), Nodes::first(3)]);
    let access = [0, 1, 2].map(|node| network.access(Nodes::only(node)));
    assert_eq!(access, [Access::Depends, Access::Depends, Access::Yes]);
}

#[test]
fn one_cut_link_makes_a_holder_that_renews_and_cannot_write() {
    let cuts = Cuts::between(&[West, East1], &[East1, West]);
    let outage = Outage { placement: SPREAD, alive: SPREAD.nodes(), cuts };
    assert_eq!(outage.outcome(), Outcome::HoldsIdly);
}

#[test]
fn a_service_beside_the_database_outlives_the_isolation_of_their_region() {
    let cuts = Cuts::between(&EAST, &Zone::ALL[EAST.len()..]);
    let outcome =
        |placement: Placement| Outage { placement, alive: placement.nodes(), cuts }.outcome();
    assert_eq!([SPREAD, THREE_ZONES].map(outcome), [Outcome::HoldsIdly, Outcome::TakenOver]);
}

#[test]
fn one_node_and_one_link_split_five_nodes_into_two_pairs() {
    let (placement, cuts) = (FIVE_IN_ZONES, Cuts::between(&[East1], &[East2]));
    let access = |alive| Zone::ALL.map(|client| Outage { placement, alive, cuts }.access(client));
    assert_eq!(access(Nodes::first(5)), [Access::Yes; 5]);
    assert_eq!(access(Nodes::first(4)), [Access::No; 5]);
}

#[test]
fn an_acquisition_waits_for_the_nearest_majority_only() {
    let alive = [Nodes::first(3), Nodes::of([0, 2]), Nodes::only(0), Nodes::of([1, 2])];
    let times = alive.map(|alive| THREE_REGIONS.acquire_time(East2, 0, alive));
    assert_eq!(times, [Some(2 + 11), Some(2 + 110), None, None]);
}

#[test]
fn a_failover_takes_a_timeout_and_two_round_trips_or_never_ends() {
    let fastest = (0..500).map(|seed| failover(THREE_ZONES, 50, seed)).min();
    assert_eq!(fastest, Some(1 + 50 + 2 * 2));
    assert_eq!(failover(THREE_REGIONS, 50, 0), LIMIT);
}

/// 20 秒止まったサービスが、毎秒 `capacity` 件の処理能力で復旧したあと、全員が戻るか。
fn recovers(capacity: usize, remedy: Remedy, keeps_backlog: bool) -> bool {
    Herd { outage: 20, capacity, remedy, keeps_backlog }.run().seconds.is_some()
}

#[test]
fn retries_at_once_keep_the_service_down_after_it_is_back() {
    let remedies = [Remedy::Nothing, Remedy::Backoff, Remedy::Shedding];
    for keeps_backlog in [false, true] {
        assert_eq!(remedies.map(|it| recovers(300, it, keeps_backlog)), [false, true, true]);
    }
}

#[test]
fn a_capacity_that_recovers_from_an_empty_queue_does_not_from_a_backlog() {
    assert_eq!([390, 400].map(|it| recovers(it, Remedy::Nothing, false)), [false, true]);
    assert_eq!([400, 1000].map(|it| recovers(it, Remedy::Nothing, true)), [false; 2]);
}

#[test]
fn only_the_fence_both_goes_on_and_keeps_the_updates() {
    let endings = |policy| [Cause::ServiceDown, Cause::CutOff].map(|it| run("", policy, it).ending);
    assert_eq!(endings(Policy::Stop), [Ending::Halted, Ending::TakenOver]);
    assert_eq!(endings(Policy::Degrade), [Ending::AnswersOnly, Ending::StaleAnswer]);
    for policy in [Policy::Unfenced, Policy::Unregistered] {
        assert_eq!(endings(policy), [Ending::KeptWriting, Ending::LostUpdate]);
    }
    assert_eq!(endings(Policy::Fenced), [Ending::KeptWriting, Ending::TakenOver]);
}

#[test]
fn a_row_without_registration_still_compares_the_token_of_a_write() {
    let compares = |policy| {
        let last = run("", policy, Cause::CutOff).writes.pop().and_then(|it| it.event);
        matches!(last, Some(Event::Accepted { compared: Some(_), .. }))
    };
    assert_eq!([Policy::Unfenced, Policy::Unregistered].map(compares), [false, true]);
}

#[test]
fn a_transfer_is_torn_when_both_registrations_fall_between_its_writes() -> anyhow::Result<()> {
    let whole = [[A, A, B, B], [A, B, A, B], [B, A, A, B], [B, A, B, A], [B, B, A, A]];
    for order in whole {
        assert_eq!(transfer(order)?.0, 200, "{order:?}");
    }
    assert_eq!(transfer([A, B, B, A])?.0, 190);
    Ok(())
}

#[test]
fn the_recorded_counts_are_what_the_runs_give() -> anyhow::Result<()> {
    let now = golden::lines(&availability::counts())?;
    Ok(golden::pin(env!("CARGO_MANIFEST_DIR"), "recorded/counts.json", &now)?)
}
