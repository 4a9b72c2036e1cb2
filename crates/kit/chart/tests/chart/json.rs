//! JSON の読み方。書いたものはそのまま読み戻せ、描けないデータは、場所を添えて拒否されること。

use std::collections::BTreeMap;

use chart::{
    Arrow, Bar, Lane, LaneKind, Mark, State, Stop, TimeUnit, Timeline, TimelineStep, VERSION,
    Verdict,
};

use crate::ordinary::everything;

/// どの項目も埋まっている時系列。項目を足したら、ここにも足さないと組み立てられない。
fn full() -> Timeline {
    let text = |words: &str| words.to_owned();

    // すべての種類のレーン。
    let lanes = vec![
        Lane { name: text("帯"), short: Some(text("お")), kind: LaneKind::Band, tone: None },
        Lane { name: text("A"), short: None, kind: LaneKind::Actor, tone: Some(5) },
        Lane::new("係", LaneKind::Service),
        Lane::new("棚", LaneKind::Store),
        Lane::new("甲", LaneKind::Node),
    ];

    // 棒と停止の種類を、2 つの様子で使い切る。
    let paused = State {
        bar: Some(Bar::Hollow),
        by: Some(text("A")),
        label: text("使用中"),
        continues: true,
        note: text("延びた"),
        stop: Some(Stop::Paused),
    };
    let dead = State {
        bar: Some(Bar::Solid),
        stop: Some(Stop::Dead),
        label: text("x"),
        ..State::default()
    };

    // 手 1 はすべての項目を持つ。手 2 には、遅れて届く矢印と、値を消す害がある。
    let mark = |verdict| Mark { lane: text("A"), label: text("押す"), verdict, is_fault: false };
    let arrow = |sent, verdict| Arrow {
        from: text("A"),
        to: text("棚"),
        sent,
        verdict,
        label: text("満杯"),
    };
    let first = TimelineStep {
        time: 3,
        words: text("始まった。"),
        action: text("A: 押す"),
        marks: vec![mark(Some(Verdict::Yes)), mark(None)],
        arrows: vec![arrow(1, Verdict::No), arrow(1, Verdict::Lost)],
        effects: vec![chart::Effect::protection("棚", "守った")],
        changes: BTreeMap::from([(text("係"), paused)]),
        facts: BTreeMap::from([(text("数"), text("1"))]),
    };
    let second = TimelineStep {
        changes: BTreeMap::from([(text("甲"), dead)]),
        arrows: vec![arrow(1, Verdict::Yes), arrow(2, Verdict::Yes)],
        effects: vec![chart::Effect::harm("係", "消えた").erasing(1)],
        ..TimelineStep::at(3, "続いた。")
    };

    let steps = vec![TimelineStep::at(0, ""), first, second];
    let title = text("題");
    let unit = TimeUnit::Seconds;
    let outcome = text("消えた。");
    Timeline { version: VERSION, title, unit, outcome, lanes, steps }
}

#[test]
fn everything_that_is_written_is_read_back_as_it_was() {
    let full = full();
    let mut all: Vec<_> = everything().collect();
    all.push(("どの項目も埋まったもの", &full));
    for (name, timeline) in all {
        let json = timeline.to_json().unwrap();
        let read = Timeline::from_json(&json).unwrap();
        assert_eq!(&read, timeline, "{name}");
    }
}

#[test]
fn a_lane_and_a_step_are_written_in_a_line_each_without_what_is_empty() {
    let mut timeline =
        Timeline::new("題", TimeUnit::Seconds, vec![Lane::new("A", LaneKind::Actor).tone(1)]);
    let mut step = TimelineStep::at(2, "押した。");
    step.mark("A", "押す");
    step.change("A", State::solid("").by("A"));
    timeline.steps.push(step);
    insta::assert_snapshot!(timeline.to_json().unwrap(), @r#"
    {
      "version": 1,
      "title": "題",
      "unit": "秒",
      "lanes": [
        {"name":"A","kind":"actor","tone":1}
      ],
      "steps": [
        {"time":0},
        {"time":2,"words":"押した。","marks":[{"lane":"A","label":"押す"}],"changes":{"A":{"bar":"solid","by":"A"}}}
      ]
    }
    "#);
}

#[test]
fn what_cannot_be_drawn_is_refused_with_its_place() {
    // `full()` を 1 か所だけ壊す変更と、そのときのメッセージの書き出し。
    type Edit = fn(&mut Timeline);
    let edits: [(Edit, &str); 18] = [
        (|it| it.version = 2, "全体: 形式のバージョンが違う。"),
        (|it| it.title.clear(), "全体: 題と単位を書く。"),
        (|it| it.steps.clear(), "全体: レーンと、手 0 を置く。"),
        // 「甲」の短い名前を、ほかのレーンの名前と同じにする。
        (|it| it.lanes[4].short = Some("A".into()), "全体: 同じ名前のレーンが 2 つある。"),
        (|it| it.lanes[1].tone = Some(6), "全体: その番号の色はない。"),
        (|it| it.title.push('\u{1b}'), "全体: 「題\\u{1b}」に、端末や図を乱す"),
        (|it| it.steps[0].mark("A", "押す"), "手 0: 始まる前には"),
        (|it| it.steps[2].time = 2, "手 2: 時刻が戻る。"),
        (|it| it.steps[1].arrows[0].to = "A".into(), "手 1: 矢印は、2 つのレーンの間"),
        (|it| it.steps[1].arrows[0].sent = 0, "手 1: 矢印は、手 1 から"),
        (|it| it.steps[1].arrows[0].sent = 2, "手 1: 矢印は、手 1 から"),
        (|it| it.steps[1].arrows[0].to = "帯".into(), "手 1: 帯には"),
        (|it| it.steps[1].mark("乙", "押す"), "手 1: レーン「乙」はない。"),
        (|it| it.steps[2].change("乙", State::default()), "手 2: レーン「乙」はない。"),
        (|it| it.steps[2].change("棚", State::idle("").by("乙")), "手 2: レーン「乙」はない。"),
        // 「係」の値は手 1 で書かれる。その前の手も、消す手そのものも指せない。
        (|it| it.steps[2].effects[0].erases = Some(0), "手 2: erases には"),
        (|it| it.steps[2].effects[0].erases = Some(2), "手 2: erases には"),
        (|it| it.steps[1].mark("A", "\u{202e}"), "手 1: 「\\u{202e}」に"),
    ];
    for (edit, expected) in edits {
        let mut timeline = full();
        edit(&mut timeline);
        let told = Timeline::from_json(&timeline.to_json().unwrap()).unwrap_err().to_string();
        assert!(told.starts_with(expected), "{expected}: {told}");
    }
}

#[test]
fn json_of_another_shape_is_refused() {
    assert!(matches!(Timeline::from_json("{}"), Err(chart::ReadError::Json(_))));
}

#[test]
fn an_unknown_unit_is_named() {
    let timeline =
        Timeline::new("題", TimeUnit::Milliseconds, vec![Lane::new("A", LaneKind::Actor)]);
    let json = timeline.to_json().unwrap().replace("ミリ秒", "ms");
    let error = Timeline::from_json(&json).unwrap_err();
    assert!(format!("{error} {error:?}").contains("ms"), "{error}");
}
