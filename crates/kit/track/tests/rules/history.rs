//! ステップ 11 の、重なったリクエストの判定(線形化可能性)。

use track::judge::sql::history::{Entry, History, reply_to_check};
use track::{Reply, Request};

/// `lines` を応答の順に控えた記録。`race` があれば、最後の行は、その位置のどれかに差し込める。
fn history(lines: &[&str], race: &[usize]) -> History {
    let entry = |(line, text): (usize, &&str)| {
        let (request, reply) = text.split_once(" → ").unwrap_or((text, ""));
        Entry { now: 0, request: request.parse().unwrap(), reply: reply.parse().ok(), line }
    };
    let mut entries: Vec<Entry> = lines.iter().enumerate().map(entry).collect();
    let interrupted = entries.pop_if(|_| !race.is_empty()).map(|entry| (entry, race.to_vec()));
    History {
        lines: lines.iter().map(|line| line.to_string()).collect(),
        entries,
        interrupted,
        ..History::default()
    }
}

#[track_caller]
fn assert_rejected(history: &History, expected: &str) {
    let report = history.check(10_000).unwrap_err();
    assert!(report.contains(expected), "{report}");
}

#[test]
fn both_servers_are_held_to_step_9() {
    let lock = history(&["ACQUIRE A → GRANTED 2 10000", "RELEASE A 1 → OK"], &[]);
    assert_rejected(&lock, "RELEASE A 1 → OK\n   ↑ いまのリースのトークンは 2");
    let store = history(&["REGISTER 2 → VALUE 100", "APPLY 1 97 41 → OK"], &[]);
    assert_rejected(&store, "APPLY 1 97 41 → OK\n   ↑ トークンが、前に届いた 2 より古い");
}

#[test]
fn overlapping_requests_may_take_effect_in_either_order() {
    for (read, write) in [("VALUE 97", "OK"), ("VALUE 100", "STALE 2")] {
        let lines = [&*format!("REGISTER 2 → {read}"), &*format!("APPLY 1 97 41 → {write}")];
        assert_eq!(history(&lines, &[0, 1]).check(10_000), Ok(()));
    }
}

#[test]
fn overlapping_requests_must_fit_some_order() {
    let both = history(&["ACQUIRE B → GRANTED 1 10000", "ACQUIRE A → GRANTED 2 10000"], &[0, 1]);
    assert_rejected(&both, "1 が先だとすると、A がまだ持っている");
    assert_rejected(&both, "2 が先だとすると、B がまだ持っている");
    assert_rejected(&both, "どの順でもこの結果にはならない");
}

#[test]
fn the_order_that_fits_longest_is_blamed() {
    let lines = ["REGISTER 2 → VALUE 97", "READ → VALUE 0", "APPLY 1 97 41 → OK"];
    let report = history(&lines, &[0, 1]).check(10_000).unwrap_err();
    assert!(
        report.contains("VALUE 0\n   ↑ いまの") && report.matches('↑').count() == 1,
        "{report}"
    );
    // どの順でも同じ行で外れるなら、順には触れない。
    let lines = ["REGISTER 2 → VALUE 100", "READ → VALUE 0", "REGISTER 2 → VALUE 100"];
    assert_rejected(&history(&lines, &[0, 1]), "VALUE 0\n   ↑ いまの");
}

#[test]
fn an_unanswered_lease_request_was_rolled_back() {
    let lines = ["ACQUIRE A → GRANTED 1 10000", "RELEASE A 1", "ACQUIRE B → GRANTED 2 10000"];
    assert_rejected(&history(&lines, &[]), "A がまだ持っている");
}

#[test]
fn only_harmless_replies_to_a_race_go_unchecked() {
    for (request, reply, rival, is_checked) in [
        ("ACQUIRE A", "REFUSED", "ACQUIRE B", false),
        ("ACQUIRE A", "BUSY B 1 5", "ACQUIRE B", false),
        ("ACQUIRE A", "BUSY A 1 5", "ACQUIRE B", true),
        ("ACQUIRE A", "GRANTED 1 5", "ACQUIRE B", true),
        ("REGISTER 4", "VALUE 0", "REGISTER 5", false),
        ("REGISTER 4", "VALUE 0", "APPLY 4 93 41", true),
        ("APPLY 4 93 41", "REFUSED", "REGISTER 5", true),
    ] {
        let [request, rival]: [Request; 2] = [request, rival].map(|it| it.parse().unwrap());
        let reply: Reply = reply.parse().unwrap();
        let checked = reply_to_check(request, reply, &[rival]);
        assert_eq!(checked, is_checked.then_some(reply), "{request} → {reply}");
    }
}
