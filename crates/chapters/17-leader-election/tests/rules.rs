//! リーダー選出の規則。誤った手順では破れ、正しい手順では、障害がいつ始まっても守られる。

use leader_election::{Ending, Epoch, Incident, Lease, Scenario, Timing};
use model_types::Client::{A, B};
use model_types::Clock;

const CUT: Scenario = Scenario::CUT;

/// 障害の始まる時刻を 1 秒ずつずらしても、ワーカーが重ならずに引き継ぐか。
fn never_overlaps(scenario: Scenario) -> bool {
    // 試す `retry_period` は最長で 4 秒なので、この幅で延長の周期のどの位置も通る。
    (5..10).all(|onset| !Scenario { onset, ..scenario }.run("").judged.is_harmful())
}

#[test]
fn only_the_first_write_on_a_version_wins_and_only_a_new_holder_is_counted() {
    let mut lease = Lease::default();
    assert!(lease.update(0, Some(A)));
    assert!(!lease.update(0, Some(B)));
    assert!(lease.update(1, Some(A)));
    assert!(lease.update(2, None));
    assert_eq!(lease, Lease { holder_identity: None, resource_version: 3, lease_transitions: 1 });
}

#[test]
fn workers_never_overlap_exactly_when_the_sum_fits_in_the_lease() {
    for (renew_deadline, reply_delay) in (5..15).flat_map(|it| [(it, 0), (it, 1), (it, it)]) {
        for retry_period in 1..5 {
            let timing = Timing { renew_deadline, retry_period, ..CUT.timing };
            for drain in 0..6 {
                let scenario = Scenario { timing, reply_delay, drain, ..CUT };
                // モデルの時刻には秒の端数がないので、本文の 1 秒は足さなくてよい。
                let sum = reply_delay + retry_period + renew_deadline + drain;
                let is_covered = sum <= timing.lease_duration;
                assert_eq!(never_overlaps(scenario), is_covered, "{scenario:?}");
            }
        }
    }
}

#[test]
fn a_reply_is_late_by_the_renew_deadline_at_most() {
    let timing = Timing { lease_duration: 25, ..CUT.timing };
    assert!(never_overlaps(Scenario { timing, reply_delay: 60, ..CUT }));
    assert!(!never_overlaps(Scenario { reply_delay: 2, ..CUT }));
}

#[test]
fn an_offset_does_no_harm_and_a_rate_needs_a_lease_longer_by_that_rate() {
    assert!(never_overlaps(Scenario { clock: Clock::off_by(3600), ..CUT }));
    let is_safe = |lease_duration| {
        let timing = Timing { lease_duration, ..CUT.timing };
        never_overlaps(Scenario { timing, clock: Clock::with_rate((3, 2)), ..CUT })
    };
    let needed = (CUT.timing.give_up_after() + CUT.drain) * 3 / 2;
    // 1.5 倍速の時計は 1 秒に 2 進むことがあるので、足りないほうは 2 秒縮めて試す。
    assert!(is_safe(needed) && !is_safe(needed - 2));
}

#[test]
fn the_lease_is_renewed_until_the_worker_has_stopped() {
    let is_safe = |waits| {
        // 終了処理を `LeaseDuration` より長くする。その間に延長しなければ、B に取得される。
        never_overlaps(Scenario { drain: 30, incident: Incident::Shutdown { waits }, ..CUT })
    };
    assert!(is_safe(true) && !is_safe(false));
}

#[test]
fn only_an_epoch_that_never_goes_back_survives_a_deletion() {
    // Lease を削除しない場合と、削除する場合の結末。
    let endings = |epoch| {
        let run =
            |deletes| Scenario { epoch, incident: Incident::Pause { deletes }, ..CUT }.run("");
        [false, true].map(|deletes| run(deletes).ending)
    };
    assert_eq!(endings(Epoch::None), [Ending::LostUpdate; 2]);
    assert_eq!(endings(Epoch::Transitions), [Ending::Protected, Ending::HolderRejected(B)]);
    assert_eq!(endings(Epoch::Counter), [Ending::Protected; 2]);
}

#[test]
fn a_long_lease_is_judged_by_its_margin() {
    let ending = |lease_duration, renew_deadline| {
        let timing = Timing { lease_duration, renew_deadline, ..CUT.timing };
        last_line(Scenario { timing, ..CUT })
    };
    assert_eq!(ending(60, 55), HANDED_OVER);
    assert_eq!(ending(60, 59), "結末: 【害】2 つのワーカーが、3 秒の間、同時に動いた");
    assert_eq!(ending(100, 10), HANDED_OVER);
    assert_eq!(ending(3000, 2995), HANDED_OVER);
    let cut = ending(3600, 3595);
    assert!(cut.ends_with("打ち切った。3600 秒の時点で、筋書きはまだ途中である"), "{cut}");
}

#[test]
fn a_late_incident_and_a_long_drain_are_seen_to_the_end() {
    assert_eq!(last_line(Scenario { onset: 100, ..CUT }), HANDED_OVER);
    let slow = Scenario { drain: 100, ..CUT };
    assert_eq!(last_line(slow), "結末: 【害】2 つのワーカーが、97 秒の間、同時に動いた");
    let incident = Incident::Shutdown { waits: true };
    assert_eq!(last_line(Scenario { incident, ..slow }), HANDED_OVER);
}

#[test]
fn a_slow_clock_only_delays_the_successor() {
    let clock = Clock::with_rate((1, 5));
    assert_eq!(last_line(Scenario { clock, ..CUT }), HANDED_OVER);
    assert_eq!(last_line(Scenario { clock, ..PAUSED }), "結末: A だけが出荷し、在庫は 97 になった");
}

#[test]
fn a_clock_set_back_changes_nothing() {
    let text = |clock| Scenario { clock, ..CUT }.run("").judged.timeline.text();
    assert_eq!(text(Clock::off_by(-3600)), text(Clock::RIGHT));
}

/// ワーカーが重ならずに引き継いだ実行の、結末の行。
const HANDED_OVER: &str = "結末: A のワーカーが止まってから、B が引き継いだ";

/// エポックをカウンターで作り、A が一時停止する筋書き。
const PAUSED: Scenario =
    Scenario { epoch: Epoch::Counter, incident: Incident::Pause { deletes: false }, ..CUT };

/// 端末に出る、結末の行。
fn last_line(scenario: Scenario) -> String {
    scenario.run("").judged.timeline.text().lines().last().unwrap_or_default().to_owned()
}

#[test]
fn the_ending_names_everyone_who_shipped_whenever_the_pause_begins() {
    // 読む前に止まった A は、再開してから登録して、拒否される。
    let refused = "結末: 【保護】古い持ち主を拒否し、在庫は 95 のまま残った";
    assert_eq!(last_line(Scenario { onset: 1, ..PAUSED }), refused);
    let both = "結末: A も B も出荷し、在庫は 92 になった";
    assert_eq!(last_line(Scenario { onset: 1, epoch: Epoch::None, ..PAUSED }), both);
    assert_eq!(last_line(Scenario { onset: 5, ..PAUSED }), both);
}

#[test]
fn a_pause_shorter_than_the_lease_needs_no_successor() {
    let lasting = |lease_duration| {
        last_line(Scenario { timing: Timing { lease_duration, ..CUT.timing }, ..PAUSED })
    };
    assert_eq!(lasting(30), "結末: A だけが出荷し、在庫は 97 になった");
    // B は A の再開の直前に引き継ぐので、書くのは再開のあとになる。
    assert_eq!(lasting(19), "結末: 【保護】古い持ち主を拒否し、在庫は 95 のまま残った");
}

#[test]
fn a_candidate_that_never_takes_over_is_not_safe() {
    let stopped = Scenario { clock: Clock::with_rate((0, 1)), epoch: Epoch::None, ..PAUSED };
    assert_eq!(last_line(stopped), "結末: 【害】23 秒たっても、B は引き継がなかった");
    let isolated = Scenario { incident: Incident::Cut, ..stopped };
    assert_eq!(last_line(isolated), "結末: 【害】32 秒たっても、B は引き継がなかった");
}

#[test]
fn a_leader_that_steps_down_for_no_reason_is_not_safe() {
    let timing = Timing { renew_deadline: 0, ..CUT.timing };
    let early = "結末: 【害】障害は 3 秒に始まるのに、A は 2 秒にはもう働けなかった";
    assert_eq!(last_line(Scenario { timing, ..CUT }), early);
}

#[test]
fn an_overlap_before_the_pause_is_told_with_the_stock() {
    let timing = Timing { lease_duration: 1, ..CUT.timing };
    let line = last_line(Scenario { timing, ..PAUSED });
    assert!(line.starts_with("結末: 【害】2 つのワーカーが、"), "{line}");
    assert!(line.contains("在庫"), "{line}");
}

#[test]
fn a_pause_that_never_comes_is_cut_off() {
    assert!(last_line(Scenario { onset: u64::MAX, ..PAUSED }).contains("打ち切った"));
}

#[test]
fn an_overlap_that_outlasts_the_run_is_cut_off() {
    let line = last_line(Scenario { drain: u64::MAX, ..CUT });
    assert!(line.contains("【害】") && line.contains("打ち切った"), "{line}");
}
