//! 文字の図の規則。端末で桁がそろうこと。見本の図の全体は、`samples.rs` が固定する。

use std::sync::LazyLock;

use chart::{Arrow, Lane, LaneKind, State, Stop, TimeUnit, Timeline, TimelineStep, Verdict};
use unicode_width::UnicodeWidthChar;

use crate::examples::{Builder, hand_over, nothing, takeover};
use crate::ordinary::everything;

/// すべての時系列の、名前と、時系列と、文字の図。
static TEXTS: LazyLock<Vec<(&str, &Timeline, String)>> = LazyLock::new(|| {
    everything().map(|(name, timeline)| (name, timeline, timeline.text())).collect()
});

#[test]
fn no_aligned_character_is_one_cell_in_one_terminal_and_two_in_another() {
    for (name, timeline, _) in &*TEXTS {
        // 右端の出来事は、桁に響かない。
        let states = timeline.steps.iter().flat_map(|step| step.changes.values());
        let aligned = timeline.lanes.iter().map(Lane::brief).chain(states.map(|it| &*it.label));
        for c in aligned.flat_map(str::chars) {
            assert_eq!(c.width(), c.width_cjk(), "{name}: {c:?}");
            let cells = if c.is_ascii() { 1 } else { 2 };
            assert_eq!(c.width(), Some(cells), "{name}: {c:?}");
        }
    }
}

#[test]
fn what_disturbs_is_written_out_and_what_is_long_is_cut() {
    assert_eq!(chart::escape_for_display("時計 過 ✓ é 👩\u{200d}💻"), "時計 過 ✓ é 👩\u{200d}💻");
    assert_eq!(chart::escape_for_display("a\u{1b}[31m\n\u{202e}b"), "a\\u{1b}[31m\\u{a}\\u{202e}b");
    // 切らずに引けるのは、60 文字までである。
    assert_eq!(chart::escape_for_display(&"あ".repeat(60)), "あ".repeat(60));
    assert_eq!(chart::escape_for_display(&"あ".repeat(61)), format!("{}…", "あ".repeat(60)));
}

#[test]
fn no_line_ends_in_a_space() {
    for (name, _, text) in &*TEXTS {
        for line in text.lines() {
            assert_eq!(line, line.trim_end(), "{name}");
        }
    }
}

#[test]
fn a_run_in_which_no_time_passes_shows_none() {
    let mut still = Timeline::new("題", TimeUnit::Seconds, vec![Lane::new("A", LaneKind::Actor)]);
    still.steps.push(TimelineStep::at(0, "読んだ。"));
    let text = still.without_idle_time().text();
    assert_eq!(text, "手  A  出来事\n0\n1      読んだ。\n");
    // 時間の進む実行は、変わらない。
    assert_eq!(takeover().without_idle_time(), takeover());
}

#[test]
fn a_step_is_a_row_with_its_event_at_the_right() {
    insta::assert_snapshot!(hand_over().text(), @"
    手  時刻  二重  A  B  ロック    出来事
    0   0                 (空き)
    1   0           |     A #1 ~10  A: 取得 #1
    2   6           |     A #1 ~16  A: 延長
    3   6                 (空き)    A: 解放
    4   6                 B #2 ~16  B: 取得 #2、返事なし
    5   6              x  B #2 ~16  B: クラッシュ
    6   6                 B #2 ~16  B: 再起動
    7   16                (空き)    ロック: 失効
    ");
}

/// `tell` で書いた手 1 の、表の行。手の番号と時刻は除く。
fn row(tell: impl FnOnce(Builder) -> Builder) -> String {
    let lanes = vec![
        Lane::new("A", LaneKind::Actor),
        Lane::new("係", LaneKind::Service),
        Lane::new("棚", LaneKind::Store).short("た"),
    ];
    let timeline = tell(Builder::new("題", lanes).step(1, "")).done();
    // 見出しと手 0 の行を飛ばす。
    timeline.text().lines().nth(2).unwrap().trim_start_matches(['1', ' ']).to_owned()
}

#[test]
fn an_arrow_without_a_label_says_how_it_ended() {
    let told = |verdict, label: &str| row(|it| it.arrow("A", "係", verdict, label));
    assert_eq!(told(Verdict::Yes, ""), "A: -> 係: 可");
    assert_eq!(told(Verdict::No, ""), "A: -> 係: 否");
    assert_eq!(told(Verdict::Lost, ""), "A: -> 係: 不着");
    assert_eq!(told(Verdict::Pending, ""), "A: -> 係: 未着");
    assert_eq!(told(Verdict::Yes, "満席"), "A: -> 係: 満席");
    assert_eq!(told(Verdict::No, "満席"), "A: -> 係: 満席");
    assert_eq!(told(Verdict::Lost, "満席"), "A: -> 係: 満席 不着");
}

#[test]
fn a_late_arrival_tells_who_sent_what_and_when() {
    let lanes = vec![Lane::new("A", LaneKind::Actor), Lane::new("棚", LaneKind::Store)];
    let mut timeline =
        Builder::new("題", lanes).step(1, "").mark("A", "送信 97").step(2, "").done();
    let [from, to, label] = ["A", "棚", "拒否"].map(str::to_owned);
    timeline.steps[2].arrows.push(Arrow { from, to, sent: 1, verdict: Verdict::No, label });
    assert!(timeline.text().ends_with("A: 1 手目の「送信 97」 -> 棚: 拒否\n"));
}

#[test]
fn a_mark_tells_its_verdict_too() {
    let judged = |verdict| row(|it| it.judged("A", "3/5", verdict));
    assert_eq!(judged(Verdict::Yes), "A: 3/5 可");
    assert_eq!(judged(Verdict::No), "A: 3/5 否");
    assert_eq!(row(|it| it.mark("係", "失効")), "係: 失効");
    assert_eq!(row(|it| it.judged("A", "", Verdict::Yes)), "A: 可");
}

#[test]
fn the_verdict_is_told_where_the_same_words_were_accepted_and_refused() {
    // 「x=1」を 2 回送り、2 回目の判定だけを変える。
    // 「y=1」は拒否されるだけなので、判定は書かれない。
    let both = |it: Builder, second| {
        let it = it.arrow("係", "A", Verdict::Yes, "x=1").arrow("係", "A", second, "x=1");
        it.arrow("係", "A", Verdict::No, "y=1").arrow("係", "A", Verdict::Yes, "")
    };
    assert_eq!(row(|it| both(it, Verdict::No)), "係: -> A: x=1 可、A: x=1 否、A: y=1、A: 可");
    assert_eq!(row(|it| both(it, Verdict::Lost)), "係: -> A: x=1、A: x=1 不着、A: y=1、A: 可");
    assert_eq!(row(|it| both(it, Verdict::Yes)), "係: -> A: x=1、A: x=1、A: y=1、A: 可");
}

#[test]
fn a_paused_or_dead_lane_has_its_sign_with_or_without_a_bar() {
    let signed = |state: State| row(|it| it.state("A", state));
    for bar in [State::idle(""), State::solid(""), State::hollow("")] {
        assert_eq!(signed(bar.clone().stopped(Some(Stop::Paused))), ":");
        assert_eq!(signed(bar.stopped(Some(Stop::Dead))), "x");
    }
    assert_eq!(signed(State::solid("")), "|");
    assert_eq!(signed(State::hollow("")), "|");
    assert_eq!(signed(State::idle("")), "");
}

#[test]
fn a_timeline_without_steps_shows_only_the_start() {
    insta::assert_snapshot!(nothing().text(), @"
    手  時刻  二重  ロック  row-42      出来事
    0   0           (空き)  (空) 最大0
    ");
}

#[test]
fn an_endless_run_is_cut_and_says_so() {
    let mut timeline =
        Timeline::new("題", TimeUnit::Seconds, vec![Lane::new("棚", LaneKind::Store)]);
    timeline.steps.extend((1..=100).map(|time| TimelineStep::at(time, "")));
    assert!(timeline.text().ends_with("\n40  40\n(40 手目よりあとの、害のない 60 手を省いた)\n"));
}

#[test]
fn one_long_cell_does_not_widen_every_row() {
    let mut timeline =
        Timeline::new("題", TimeUnit::Seconds, vec![Lane::new("棚", LaneKind::Store)]);
    // ほかの行をそろえるのは、200 桁の中身までである。
    for (length, widens) in [(200, true), (201, false)] {
        timeline.steps[0].change("棚", State::idle(&"x".repeat(length)));
        let text = timeline.text();
        assert!(text.contains(&"x".repeat(length)), "切らない");
        assert_eq!(text.lines().next().unwrap().len() > 200, widens, "{length}");
    }
}

#[test]
fn a_long_line_is_broken_only_between_clauses() {
    let long = "あ".repeat(30);
    for (first, second) in [
        (format!("{long}、"), "いい cargo run -- exercise で見る。"),
        (format!("{long}いい"), "(うううううううううう。)"),
        (format!("{long}。"), "Some(Owner(1234567890))"),
    ] {
        assert_eq!(chart::wrap(&format!("{first}{second}\n")), format!("{first}\n{second}\n"));
    }
    // ちょうど 80 桁の行と、切れ目のない行は、そのままにする。
    for line in [format!("{long}、{}", "い".repeat(9)), "あ".repeat(50), String::new()] {
        assert_eq!(chart::wrap(&line), line);
    }
}

#[test]
fn a_text_cut_short_says_how_many_steps_follow() {
    let text = hand_over().text_until(2);
    assert!(text.ends_with("A: 延長\n(あとの 5 手は省いた)\n"), "{text}");
    assert_eq!(hand_over().text_until(usize::MAX), hand_over().text());
}
