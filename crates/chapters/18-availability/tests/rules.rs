//! 配置、停止中の方針、リトライの規則。

use availability::graph;
use availability::herd::{self, Retry, Session};
use availability::meanwhile::{self, Cause, Policy};
use availability::placement::Zone::{EastA, West};
use availability::placement::{Placement, THREE_REGIONS};
use leader_election::Ending;
use model_types::Client::{A, B};

#[test]
fn half_of_the_nodes_is_no_majority() {
    let even = Placement { name: "", nodes: &[EastA, EastA, West, West] };
    assert!(even.survives(&[]) && !even.survives(&[EastA]) && !even.survives(&[West]));
}

#[test]
fn an_acquisition_waits_for_the_leader_and_its_nearest_majority() {
    assert_eq!(THREE_REGIONS.acquire_times(), [1 + 11, 2 + 11, 11 + 11, 11 + 11, 110 + 110]);
}

#[test]
fn only_the_fence_both_goes_on_and_keeps_the_updates() {
    let expected = [
        (Policy::Stop, [Ending::Untouched, Ending::Shipped(B)]),
        (Policy::Unfenced, [Ending::Shipped(A), Ending::LostUpdate]),
        (Policy::Fenced, [Ending::Shipped(A), Ending::Protected]),
    ];
    for (policy, endings) in expected {
        for (cause, ending) in [Cause::ServiceDown, Cause::CutOff].into_iter().zip(endings) {
            assert_eq!(meanwhile::run("", policy, cause).0, ending, "{policy:?} {cause:?}");
        }
    }
}

#[test]
fn retries_at_once_keep_the_service_down_after_it_is_back() {
    let recovers = |retry| herd::run(20, retry, Session::Same).seconds.is_some();
    assert!(!recovers(Retry::AtOnce) && recovers(Retry::Backoff));
}

#[test]
fn a_new_session_waits_a_whole_lease_for_its_own_key() {
    let seconds = |session| herd::run(20, Retry::Backoff, session).seconds;
    assert_eq!([Session::Same, Session::New].map(seconds), [Some(9), Some(15)]);
}

#[test]
fn a_graph_follows_the_recovery_however_long_the_outage_is() {
    let drawing = graph::holders(60, &[("バックオフ", Retry::Backoff, Session::Same)]);
    assert_eq!(
        drawing.words,
        ["バックオフでは、復旧の 10 秒後に 1,000 台、30 秒後に 1,000 台になる。"]
    );
}
