//! 文字の図の規則。端末で桁がそろうこと。見本の図の全体は、`golden.rs` が固定する。

use std::sync::LazyLock;

use chart::{Kind, Lane, Layout, Shape, State, Step, Stop, Timeline, Verdict};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use crate::examples::{Builder, all, crowd, far_ahead, hand_over, nothing, takeover};
use crate::ordinary::everything;

/// 時刻の行で始まる、レーンの図。100 桁に収まらないときと、単位が「時刻」でないときは `None`。
fn lane_figure(timeline: &Timeline) -> Option<String> {
    let text = timeline.text();
    text.split("\n\n").find(|block| block.starts_with("時刻")).map(str::to_owned)
}

/// `line` の、`column` 桁目から後ろ。全角の途中なら `None`、行の終わりより先なら空になる。
fn from_column(line: &str, column: usize) -> Option<&str> {
    let mut width = 0;
    for (index, c) in line.char_indices() {
        if width >= column {
            return if width == column { Some(&line[index..]) } else { None };
        }
        width += c.width().unwrap_or_default();
    }
    Some("")
}

/// すべての時系列の、名前と、時系列と、文字の図。
static TEXTS: LazyLock<Vec<(&str, &Timeline, String)>> = LazyLock::new(|| {
    everything().map(|(name, timeline)| (name, timeline, timeline.text())).collect()
});

#[test]
fn no_aligned_character_is_one_cell_in_one_terminal_and_two_in_another() {
    for (name, timeline, _) in &*TEXTS {
        let aligned = timeline.rows() + &lane_figure(timeline).unwrap_or_default();
        for c in aligned.chars().filter(|c| *c != '\n') {
            assert_eq!(c.width(), c.width_cjk(), "{name}: {c:?}");
            let cells = if c.is_ascii() { 1 } else { 2 };
            assert_eq!(c.width(), Some(cells), "{name}: {c:?}");
        }
    }
}

#[test]
fn what_disturbs_is_written_out_and_what_is_long_is_cut() {
    assert_eq!(chart::harmless("時計 過 ✓ é 👩\u{200d}💻"), "時計 過 ✓ é 👩\u{200d}💻");
    assert_eq!(chart::harmless("a\u{1b}[31m\n\u{202e}b"), "a\\u{1b}[31m\\u{a}\\u{202e}b");
    // 切らずに引けるのは、60 文字までである。
    assert_eq!(chart::harmless(&"あ".repeat(60)), "あ".repeat(60));
    assert_eq!(chart::harmless(&"あ".repeat(61)), format!("{}…", "あ".repeat(60)));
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
fn the_lanes_are_shown_only_where_they_fit_a_hundred_columns() {
    for (name, timeline, text) in &*TEXTS {
        // レーンの図は、空行のあとに、時刻の単位で始まる。
        let has_lanes = text.contains(&format!("\n\n{} ", timeline.unit));
        if !has_lanes {
            continue;
        }
        // 手ごとの文は、100 桁を超えてよい。手がなければ、文もない。
        let (drawn, _sentences) = text.split_once("\n 1. ").unwrap_or((text, ""));
        for line in drawn.lines() {
            assert!(line.width() <= 100, "{name}: {line}");
        }
    }
    // 収まらない時系列では、レーンの図を省く。
    assert_eq!(lane_figure(&crowd()), None);
}

#[test]
fn a_run_in_which_no_time_passes_shows_none() {
    let mut still = Timeline::new("題", "秒", vec![Lane::new("A", Kind::Actor)]);
    still.steps.push(Step::at(0, "読んだ。"));
    let text = still.without_idle_time().text();
    assert_eq!(text, "題\n\n手      0 1\nA\n\n手  A\n0\n1\n\n 1. 読んだ。\n");
    // 時間の進む実行は、変わらない。
    assert_eq!(takeover().without_idle_time(), takeover());
}

/// 停止と再開を `acts` 回ずつ繰り返し、最後に `digits` 桁の時刻へ進むもの。
fn as_wide_as(acts: usize, digits: u32) -> Timeline {
    let mut builder = Builder::new("題", vec![Lane::new("A", Kind::Actor)]);
    for _ in 0..acts {
        builder = builder.step(0, "").mark("A", "停止").step(0, "").mark("A", "再開");
    }
    builder.step(10_u64.pow(digits - 1), "").state("A", State::solid("停止")).done()
}

#[test]
fn a_hundred_columns_fit_and_one_more_does_not() {
    // 名前 8 桁、列 0 が 2 桁、停止と再開が 5 桁ずつ。残りを最後の時刻で埋める。
    let fitting = lane_figure(&as_wide_as(8, 9)).unwrap();
    assert_eq!(fitting.lines().map(UnicodeWidthStr::width).max(), Some(100));
    assert_eq!(lane_figure(&as_wide_as(8, 10)), None);
}

#[test]
fn every_label_starts_where_its_step_number_starts() {
    for timeline in all() {
        let Some(figure) = lane_figure(&timeline) else { continue };
        let lines: Vec<&str> = figure.lines().collect();
        let [_times, number_line, lane_lines @ ..] = lines.as_slice() else { panic!("{figure}") };
        let layout = Layout::of(&timeline);
        // レーンの名前に 8 桁を使う。
        let mut start = 8;
        for column in 0..layout.end() {
            let numbers = from_column(number_line, start).unwrap_or_default();
            let number = column.to_string();
            assert!(numbers.starts_with(&number), "{}: {column}", timeline.title);

            for span in layout.spans.iter().filter(|span| span.from == column) {
                let mut here = layout.points.iter().filter(|point| point.step == column);
                let has_mark = here.any(|point| point.lane == span.lane);
                // 帯は調べない。同じところに印のある区間も、印の言葉が先に来るので除く。
                if span.shape == Shape::Band || has_mark {
                    continue;
                }
                let cell = from_column(lane_lines[span.lane], start);
                let begins = cell.is_some_and(|cell| cell.starts_with(&span.label));
                assert!(begins, "{}: {span:?}", timeline.title);
            }

            // 次の番号の桁まで進む。最後の列には次の番号がないが、進んだ先は使わない。
            let next = numbers[number.len()..].find(|c| c != ' ').unwrap_or_default();
            start += number.len() + next;
        }
    }
}

#[test]
fn the_lanes_show_what_is_dead_a_note_within_a_bar_and_two_notes_in_a_cell() {
    let expected = "\
時刻      0        6                                            16
手      0 1        2    3    4                5          6      7
A         取得 #1==延長=解放
B                            取得 #2 返事なし クラッシュx再起動
ロック    A #1 ~10=~16==     B #2 ~16===========================失効";
    assert_eq!(lane_figure(&hand_over()).as_deref(), Some(expected));
}

#[test]
fn a_large_time_takes_the_room_it_needs() {
    let expected = "\
時刻      0    3          1000002
手      0 1    2          3
A         取得=クラッシュxxxxxxxxx
B                         取得 断
ロック    A=======================";
    assert_eq!(lane_figure(&far_ahead()).as_deref(), Some(expected));
}

#[test]
fn the_rows_show_what_is_dead_and_two_notes_in_a_cell() {
    let expected = "\
手  時刻  二重  A         B                  ロック
0   0                                        (空き)
1   0           |取得 #1                     A #1 ~10
2   6           |延長                        A #1 ~16
3   6            解放                        (空き)
4   6                      取得 #2 返事なし  B #2 ~16
5   6                     xクラッシュ        B #2 ~16
6   6                      再起動            B #2 ~16
7   16                                       失効 (空き)
";
    assert_eq!(hand_over().rows(), expected);
}

/// `tell` で書いた手 1 の、表の行。行の頭の「1   1」は、手の番号と時刻である。
fn row(tell: impl FnOnce(Builder) -> Builder) -> String {
    let lanes = vec![
        Lane::new("A", Kind::Actor),
        Lane::new("係", Kind::Service),
        Lane::new("棚", Kind::Store).short("た"),
    ];
    let timeline = tell(Builder::new("題", lanes).step(1, "")).done();
    // 見出しと手 0 の行を飛ばす。
    timeline.rows().lines().nth(2).unwrap().to_owned()
}

#[test]
fn an_arrow_without_a_label_says_how_it_ended() {
    let told = |verdict, label: &str| row(|it| it.arrow("A", "係", verdict, label));
    assert_eq!(told(Verdict::Yes, ""), "1   1        可");
    assert_eq!(told(Verdict::No, ""), "1   1        否");
    assert_eq!(told(Verdict::Lost, ""), "1   1        不着");
    assert_eq!(told(Verdict::Pending, ""), "1   1        未着");
    assert_eq!(told(Verdict::Yes, "満席"), "1   1        満席");
    assert_eq!(told(Verdict::No, "満席"), "1   1        満席");
    assert_eq!(told(Verdict::Lost, "満席"), "1   1        満席 不着");
}

#[test]
fn what_arrives_at_an_actor_stands_beside_its_marks() {
    let told = row(|it| it.mark("A", "待つ").arrow("係", "A", Verdict::Yes, "返事"));
    assert_eq!(told, "1   1      待つ 返事");
}

#[test]
fn a_mark_tells_its_verdict_too() {
    let judged = |verdict| row(|it| it.judged("A", "3/5", verdict));
    assert_eq!(judged(Verdict::Yes), "1   1      3/5 可");
    assert_eq!(judged(Verdict::No), "1   1      3/5 否");
    assert_eq!(row(|it| it.mark("係", "失効")), "1   1        失効");
    assert_eq!(row(|it| it.judged("A", "", Verdict::Yes)), "1   1      可");
}

#[test]
fn the_verdict_is_told_where_the_same_words_were_accepted_and_refused() {
    // 「x=1」を 2 回送り、2 回目の判定だけを変える。
    // 「y=1」は拒否されるだけなので、判定は書かれない。
    let both = |it: Builder, second| {
        let it = it.arrow("係", "A", Verdict::Yes, "x=1").arrow("係", "A", second, "x=1");
        it.arrow("係", "A", Verdict::No, "y=1").arrow("係", "A", Verdict::Yes, "")
    };
    assert_eq!(row(|it| both(it, Verdict::No)), "1   1      x=1 可 x=1 否 y=1 可");
    assert_eq!(row(|it| both(it, Verdict::Lost)), "1   1      x=1 x=1 不着 y=1 可");
    assert_eq!(row(|it| both(it, Verdict::Yes)), "1   1      x=1 x=1 y=1 可");
}

#[test]
fn a_paused_or_dead_lane_has_its_sign_with_or_without_a_bar() {
    let signed = |state: State| row(|it| it.state("A", state));
    for bar in [State::idle(""), State::solid(""), State::hollow("")] {
        assert_eq!(signed(bar.clone().stopped(Some(Stop::Paused))), "1   1     :");
        assert_eq!(signed(bar.stopped(Some(Stop::Dead))), "1   1     x");
    }
    assert_eq!(signed(State::solid("")), "1   1     |");
    assert_eq!(signed(State::hollow("")), "1   1     |");
    assert_eq!(signed(State::idle("")), "1   1");
}

#[test]
fn a_timeline_without_steps_shows_only_the_start() {
    let expected = "\
何もしない

時刻
手      0
ロック
row-42  (空) 最大0

手  時刻  二重  ロック  row-42
0   0           (空き)  (空) 最大0

";
    assert_eq!(nothing().text(), expected);
}

#[test]
fn the_sentences_are_numbered_with_the_numbers_aligned() {
    let text = crowd().text();
    let numbered: Vec<&str> = text.lines().filter(|line| line.contains(". 時刻")).collect();
    assert_eq!(numbered.len(), 11);
    assert_eq!(numbered[0], " 1. 時刻 0: A がロックを取得した。");
    assert_eq!(numbered[9], "10. 時刻 30: A2 が拒否された。");
}

#[test]
fn the_text_holds_the_rows_whether_or_not_the_lanes_fit() {
    for (name, timeline, text) in &*TEXTS {
        // 表に挟まれた、害と保護の行を除く。
        let text: String = text.split_inclusive('\n').filter(|it| !it.starts_with("^^^")).collect();
        assert!(text.contains(&format!("\n\n{}\n", timeline.rows())), "{name}");
    }
}

#[test]
fn one_long_cell_does_not_widen_every_row() {
    let mut timeline = Timeline::new("題", "秒", vec![Lane::new("棚", Kind::Store)]);
    for time in 1..=100 {
        timeline.steps.push(Step::at(time, ""));
    }
    // ほかの行をそろえるのは、200 桁の中身までである。
    for (length, widens) in [(200, true), (201, false)] {
        timeline.steps[0].change("棚", State::idle(&"x".repeat(length)));
        timeline.steps[1].change("棚", State::idle("y"));
        timeline.steps[1].mark("棚", "z");
        let rows = timeline.rows();
        assert!(rows.contains(&"x".repeat(length)), "切らない");
        // 100 行を 200 桁まで空白で埋めると、20,000 バイトを超える。
        assert!(rows.len() < 3_000, "行の終わりの空白は、書かない");

        // 右にもう 1 つ列があれば、埋めた空白は行の途中に残る。
        let mut two = timeline.clone();
        two.lanes.push(Lane::new("箱", Kind::Store));
        two.steps[0].change("箱", State::idle("w"));
        assert_eq!(two.rows().len() > 20_000, widens, "{length}");
    }
}
