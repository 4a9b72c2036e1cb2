//! コマの規則。事実は積み重なり、判定は矢印と印から決まる。

use std::collections::BTreeMap;

use chart::{Frame, Layout, Verdict};

use crate::examples::{Builder, blank, protected, takeover};
use crate::ordinary::everything;

/// 名前と中身の組から作った、コマの事実。
fn facts(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    pairs.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned())).collect()
}

#[test]
fn facts_accumulate_and_the_latest_wins() {
    let timeline = blank()
        .fact("値", "(空)")
        .fact("数", "0")
        .step(1, "書いた。")
        .fact("値", "x")
        .step(2, "何もない。")
        .step(3, "消した。")
        .fact("値", "—")
        .fact("新しい", "はい")
        .done();
    let frames: Vec<_> = timeline.frames().into_iter().map(|frame| frame.facts).collect();
    assert_eq!(
        frames,
        [
            facts(&[("値", "(空)"), ("数", "0")]),
            facts(&[("値", "x"), ("数", "0")]),
            facts(&[("値", "x"), ("数", "0")]),
            facts(&[("値", "—"), ("数", "0"), ("新しい", "はい")]),
        ]
    );
}

#[test]
fn a_frame_tells_the_whole_step() {
    let mut timeline = blank()
        .fact("数", "0")
        .step(4, "書いた。")
        .mark("A", "書く")
        .arrow("A", "棚", Verdict::No, "満杯")
        .fact("数", "1")
        .done();
    timeline.steps[1].action = "書く".to_owned();
    let first = Frame {
        step: 0,
        time: 0,
        action: String::new(),
        words: String::new(),
        verdict: String::new(),
        effect: String::new(),
        impact: None,
        facts: facts(&[("数", "0")]),
    };
    let second = Frame {
        step: 1,
        time: 4,
        action: "A: 書く".to_owned(),
        words: "書いた。".to_owned(),
        verdict: "満杯".to_owned(),
        effect: String::new(),
        impact: None,
        facts: facts(&[("数", "1")]),
    };
    assert_eq!(timeline.frames(), [first, second]);
}

/// 1 手だけの時系列の、判定の言葉。
fn verdict(tell: impl FnOnce(Builder) -> Builder) -> String {
    let timeline = tell(blank().step(1, "")).done();
    timeline.frames().remove(1).verdict
}

#[test]
fn the_verdict_is_of_an_arrow_first_and_then_of_a_mark() {
    use Verdict::{Lost, No, Yes};
    assert_eq!(verdict(|it| it.arrow("A", "棚", Yes, "受")), "受");
    assert_eq!(verdict(|it| it.arrow("A", "棚", No, "断")), "断");
    assert_eq!(verdict(|it| it.judged("A", "3/5", Yes)), "3/5");
    assert_eq!(verdict(|it| it.judged("A", "0/5", No)), "0/5");

    // 矢印は印に優先し、矢印どうしでは先のものが優先する。
    let both = |it: Builder| it.judged("A", "印", No).arrow("A", "棚", Yes, "矢");
    assert_eq!(verdict(both), "矢");
    let two = |it: Builder| it.arrow("A", "棚", No, "先").arrow("B", "棚", Yes, "後");
    assert_eq!(verdict(two), "先");

    // 判定のない印と、届かなかったものは、判定にならない。
    assert_eq!(verdict(|it| it.mark("A", "押す")), "");
    assert_eq!(verdict(|it| it.arrow("A", "棚", Lost, "不明")), "");
    assert_eq!(verdict(|it| it.judged("A", "不明", Lost)), "");
}

#[test]
fn what_says_nothing_or_is_lost_gives_way_to_the_next() {
    use Verdict::{Lost, No, Yes};
    let silent = |it: Builder| it.judged("A", "2/3", Yes).arrow("A", "B", No, "");
    assert_eq!(verdict(silent), "2/3");
    let gone = |it: Builder| it.arrow("A", "B", Lost, "消えた").arrow("B", "棚", No, "満杯");
    assert_eq!(verdict(gone), "満杯");
}

#[test]
fn there_is_a_frame_for_every_column_of_the_figure() {
    for (name, timeline) in everything() {
        let frames = timeline.frames();
        let steps: Vec<usize> = frames.iter().map(|frame| frame.step).collect();
        assert_eq!(steps, (0..Layout::of(timeline).end()).collect::<Vec<_>>(), "{name}");
        for (frame, step) in frames.iter().zip(&timeline.steps) {
            assert_eq!((frame.time, &frame.words), (step.time, &step.words), "{name}");
        }
    }
}

#[test]
fn the_json_of_a_frame_has_plain_numbers_and_names() {
    // 手 7 には、判定と保護の両方がある。
    let frame = protected().frames().remove(7);
    let expected = "{\"step\":7,\"time\":12,\"action\":\"\",\"words\":\"A1 が拒否された。\",\
                    \"verdict\":\"拒否 1 < 2\",\"effect\":\"B1 を保護\",\
                    \"impact\":\"protection\",\"facts\":{}}";
    assert_eq!(serde_json::to_string(&frame).unwrap(), expected);
}

#[test]
fn the_length_counts_the_steps_without_the_start() {
    let timeline = takeover();
    assert_eq!(timeline.len(), 7);
    assert!(!timeline.is_empty());
    let start = blank().done();
    assert_eq!(start.len(), 0);
    assert!(start.is_empty());
}

#[test]
fn a_lane_is_found_by_its_name() {
    let start = blank().done();
    assert_eq!(start.lane("棚"), Some(2));
    assert_eq!(start.lane("箱"), None);
}
