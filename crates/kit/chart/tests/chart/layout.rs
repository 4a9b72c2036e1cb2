//! 図の組み立ての規則。どの段に、どの列からどの列まで、何を描くか。

use chart::{
    Lane, LaneKind, Layout, PlacedArrow, PlacedMark, Shape, Span, State, Stop, Timeline, Verdict,
};

use crate::examples::{
    Builder, alarms, blank, far_ahead, hand_over, late_packet, nothing, paused, still, takeover,
};
use crate::ordinary::everything;

/// レーン `name` にある `shape` の、(始まりの列, 終わりの列)。
fn spans(timeline: &Timeline, name: &str, shape: Shape) -> Vec<(usize, usize)> {
    let layout = Layout::of(timeline);
    let here = |span: &&Span| layout.lanes[span.lane].name == name && span.shape == shape;
    layout.spans.iter().filter(here).map(|span| (span.from, span.to)).collect()
}

/// レーン `name` にある印の、(列, 言葉)。
fn points(timeline: &Timeline, name: &str) -> Vec<(usize, String)> {
    let layout = Layout::of(timeline);
    let here = |point: &&PlacedMark| layout.lanes[point.lane].name == name;
    layout.placed_marks.iter().filter(here).map(|point| (point.step, point.label.clone())).collect()
}

/// `kind` のレーン「甲」の様子が、手 1 から順に `states` になるもの。
///
/// 色の番号は、「A」が 1、「B」が 2、「甲」が 3 である。「棚」には色がない。
fn changing(kind: LaneKind, states: Vec<State>) -> Timeline {
    let lanes = vec![
        Lane::new("甲", kind).tone(3),
        Lane::new("A", LaneKind::Actor).tone(1),
        Lane::new("B", LaneKind::Actor).tone(2),
        Lane::new("棚", LaneKind::Store),
    ];
    let mut builder = Builder::new("題", lanes);
    for state in states {
        builder = builder.step(0, "").state("甲", state);
    }
    builder.done()
}

/// 区間の、描き方、始まりの列、終わりの列、色、言葉。期待する値を 1 行で書けるように、組にする。
type Drawn = (Shape, usize, usize, Option<u8>, String);

/// 「甲」の区間。
fn drawn(kind: LaneKind, states: Vec<State>) -> Vec<Drawn> {
    let layout = Layout::of(&changing(kind, states));
    let own = layout.spans.into_iter().filter(|span| layout.lanes[span.lane].name == "甲");
    own.map(|span| (span.shape, span.from, span.to, span.tone, span.label)).collect()
}

/// `kind` のレーンが `state` になったときの、描き方。
fn shapes(kind: LaneKind, state: State) -> Vec<Shape> {
    drawn(kind, vec![state]).into_iter().map(|(shape, ..)| shape).collect()
}

/// 期待する値を短く書くための `to_owned`。
fn owned(words: &str) -> String {
    words.to_owned()
}

#[test]
fn a_bar_that_lasts_reaches_one_past_the_last_column() {
    let timeline = takeover();
    // 列は手 0 から手 7 までなので、最後まで続く棒は 8 で終わる。
    assert_eq!(Layout::of(&timeline).end(), 8);
    assert_eq!(spans(&timeline, "ロック", Shape::Solid), [(1, 3), (4, 8)]);
    assert_eq!(Layout::of(&nothing()).end(), 1);
}

#[test]
fn the_solid_bar_of_an_actor_lies_inside_a_hollow_one_that_goes_on() {
    let timeline = takeover();
    assert_eq!(spans(&timeline, "A", Shape::Hollow), [(1, 7)]);
    assert_eq!(spans(&timeline, "A", Shape::Solid), [(1, 3)]);
    assert_eq!(spans(&timeline, "B", Shape::Hollow), [(4, 8)]);
    assert_eq!(spans(&timeline, "B", Shape::Solid), [(4, 8)]);
    assert_eq!(spans(&timeline, "二重取得", Shape::Band), [(4, 7)]);
}

#[test]
fn what_lies_below_comes_first() {
    let state = paused(State::solid(""));
    assert_eq!(shapes(LaneKind::Actor, state), [Shape::Hollow, Shape::Solid, Shape::Paused]);
}

#[test]
fn every_kind_of_lane_draws_its_bar_in_its_own_way() {
    let states = [State::idle("x"), State::solid("x"), State::hollow("x")];
    for (kind, expected) in [
        (LaneKind::Band, [vec![], vec![Shape::Band], vec![Shape::Band]]),
        (LaneKind::Actor, [vec![], vec![Shape::Hollow, Shape::Solid], vec![Shape::Hollow]]),
        (LaneKind::Service, [vec![], vec![Shape::Solid], vec![Shape::Hollow]]),
        (LaneKind::Node, [vec![], vec![Shape::Solid], vec![Shape::Hollow]]),
        (LaneKind::Store, [vec![Shape::Box], vec![Shape::Box], vec![Shape::Box]]),
    ] {
        let found = states.clone().map(|state| shapes(kind, state));
        assert_eq!(found, expected, "{kind:?}");
    }
}

#[test]
fn a_bar_goes_on_only_if_it_says_so_and_looks_the_same() {
    // 続きだと言わなければ、見た目が同じでも別の棒になる。
    let again = vec![State::solid("一"), State::solid("二")];
    assert_eq!(
        drawn(LaneKind::Service, again),
        [(Shape::Solid, 1, 2, Some(3), owned("一")), (Shape::Solid, 2, 3, Some(3), owned("二"))]
    );

    // 続きなら 1 本になり、言葉は初めのものが残る。
    let on = vec![State::solid("一"), still(State::solid("二"))];
    assert_eq!(drawn(LaneKind::Service, on), [(Shape::Solid, 1, 3, Some(3), owned("一"))]);

    // 続きでも、形が変われば分かれる。
    let reshaped = vec![State::solid("一"), still(State::hollow("二"))];
    assert_eq!(
        drawn(LaneKind::Service, reshaped),
        [(Shape::Solid, 1, 2, Some(3), owned("一")), (Shape::Hollow, 2, 3, Some(3), owned("二"))]
    );

    // 色が変わっても分かれる。
    let handed = vec![State::solid("一").by("A"), still(State::solid("二").by("B"))];
    assert_eq!(
        drawn(LaneKind::Service, handed),
        [(Shape::Solid, 1, 2, Some(1), owned("一")), (Shape::Solid, 2, 3, Some(2), owned("二"))]
    );

    // 一度途切れた棒には、つながらない。
    let after_a_gap = vec![State::solid("一"), State::idle(""), still(State::solid("二"))];
    assert_eq!(
        drawn(LaneKind::Service, after_a_gap),
        [(Shape::Solid, 1, 2, Some(3), owned("一")), (Shape::Solid, 3, 4, Some(3), owned("二"))]
    );
}

#[test]
fn the_tone_is_that_of_the_lane_named_or_else_its_own() {
    let of = |state| Layout::of(&changing(LaneKind::Node, vec![state])).spans[0].tone;
    assert_eq!(of(State::solid("")), Some(3));
    assert_eq!(of(State::solid("").by("B")), Some(2));
    assert_eq!(of(State::solid("").by("棚")), None);
}

#[test]
fn stops_merge_whatever_the_bar_does_and_change_only_with_their_reason() {
    let dead = |state: State| state.stopped(Some(Stop::Dead));
    let states = vec![
        paused(State::solid("")),
        paused(State::hollow("")),
        paused(State::idle("")),
        dead(State::idle("")),
        State::idle(""),
        dead(State::idle("")),
    ];
    let mut stops = drawn(LaneKind::Actor, states);
    stops.retain(|(shape, ..)| matches!(shape, Shape::Paused | Shape::Dead));
    assert_eq!(
        stops,
        [
            (Shape::Paused, 1, 4, None, owned("")),
            (Shape::Dead, 4, 5, None, owned("")),
            (Shape::Dead, 6, 7, None, owned(""))
        ]
    );
}

#[test]
fn a_box_keeps_its_value_until_the_next() {
    let timeline = takeover();
    assert_eq!(spans(&timeline, "row-42", Shape::Box), [(0, 5), (5, 8)]);
    let on = vec![State::idle("一"), still(State::idle("一"))];
    assert_eq!(drawn(LaneKind::Store, on), [(Shape::Box, 1, 3, Some(3), owned("一"))]);
}

#[test]
fn a_note_within_a_bar_is_a_point_before_the_marks_of_its_step() {
    let timeline = hand_over();
    assert_eq!(points(&timeline, "ロック"), [(2, owned("~16")), (7, owned("失効"))]);
    assert_eq!(spans(&timeline, "ロック", Shape::Solid), [(1, 3), (4, 7)]);
    let both = Builder::new("題", vec![Lane::new("係", LaneKind::Service)])
        .step(0, "")
        .mark("係", "先の手")
        .step(1, "")
        .mark("係", "印")
        .state("係", State::solid("").continued("途中"))
        .done();
    let expected = [(1, owned("先の手")), (2, owned("途中")), (2, owned("印"))];
    assert_eq!(points(&both, "係"), expected);
}

#[test]
fn a_band_that_is_never_laid_is_not_shown() {
    let names = |timeline: &Timeline| {
        let lanes = Layout::of(timeline).lanes.into_iter();
        lanes.map(|lane| lane.name).collect::<Vec<_>>()
    };
    assert_eq!(names(&takeover()), ["二重取得", "A", "B", "ロック", "row-42"]);
    assert_eq!(names(&hand_over()), ["A", "B", "ロック"]);
    assert_eq!(names(&alarms()), ["重なり", "人手不足", "A", "B"]);
    let never = changing(LaneKind::Band, vec![State::idle("言葉だけ")]);
    assert_eq!(names(&never), ["A", "B", "棚"]);
}

#[test]
fn a_point_keeps_all_that_its_mark_says() {
    let timeline =
        Builder::new("題", vec![Lane::new("帯", LaneKind::Band), Lane::new("A", LaneKind::Actor)])
            .step(4, "")
            .judged("A", "見る", Verdict::No)
            .done();
    // 敷かれない帯は除かれるので、A がレーン 0 になる。
    let point = PlacedMark { lane: 0, step: 1, label: owned("見る"), verdict: Some(Verdict::No) };
    assert_eq!(Layout::of(&timeline).placed_marks, [point]);
}

#[test]
fn a_flight_goes_from_where_it_was_sent_to_where_it_arrived() {
    let layout = Layout::of(&late_packet());
    // レーン 1 は A、2 は B、4 は row-42 である。A の書き込みは、B のものより遅れて届く。
    let placed_arrow = |from, sent, step| PlacedArrow {
        from,
        to: 4,
        sent,
        step,
        verdict: Verdict::Yes,
        label: owned("受理"),
        level: 0,
    };
    assert_eq!(layout.placed_arrows, [placed_arrow(2, 5, 5), placed_arrow(1, 2, 6)]);
}

/// (送ったレーン, 送った手, 届いた手) で渡るものの、ずらす分。届いた順に返す。
fn levels(placed_arrows: &[(&str, usize, usize)]) -> Vec<usize> {
    let last = placed_arrows.iter().map(|(.., arrived)| *arrived).max().unwrap();
    let mut builder = blank();
    for step in 1..=last {
        builder = builder.step(0, "");
        for (from, sent, _) in placed_arrows.iter().filter(|(.., arrived)| *arrived == step) {
            builder = builder.late(from, "棚", *sent, Verdict::Yes, "");
        }
    }
    Layout::of(&builder.done())
        .placed_arrows
        .iter()
        .map(|placed_arrow| placed_arrow.level)
        .collect()
}

#[test]
fn flights_that_are_on_the_way_at_once_are_raised_above_the_earlier() {
    assert_eq!(levels(&[("A", 1, 3), ("A", 2, 4)]), [0, 1]);
    assert_eq!(levels(&[("A", 1, 5), ("A", 2, 6), ("A", 3, 7)]), [0, 1, 2]);
    // 入れ替わって届いても、先に出たものが段に近い。
    assert_eq!(levels(&[("A", 2, 3), ("A", 1, 4)]), [1, 0]);
}

#[test]
fn flights_that_do_not_meet_are_not_raised() {
    assert_eq!(levels(&[("A", 1, 2), ("A", 2, 3)]), [0, 0], "届いてから出た");
    assert_eq!(levels(&[("A", 1, 3), ("B", 2, 4)]), [0, 0], "別の段から出た");
    assert_eq!(levels(&[("A", 1, 3), ("A", 1, 4)]), [0, 0], "一度に出た");
    assert_eq!(levels(&[("A", 1, 4), ("A", 1, 5), ("A", 2, 6)]), [0, 0, 1], "一度に出た組は一つ");
}

#[test]
fn a_column_has_the_time_of_its_step() {
    let layout = Layout::of(&far_ahead());
    assert_eq!(layout.times, [0, 0, 3, 1_000_002]);
    let layout = Layout::of(&takeover());
    let advancing: Vec<usize> = (0..layout.end()).filter(|at| layout.advances(*at)).collect();
    assert_eq!(advancing, [0, 1, 2, 3, 6]);
}

#[test]
fn every_span_has_a_width() {
    for (name, timeline) in everything() {
        let layout = Layout::of(timeline);
        for span in &layout.spans {
            assert!(span.from < span.to && span.to <= layout.end(), "{name}: {span:?}");
        }
    }
}

#[test]
fn a_state_of_the_start_begins_in_the_first_column() {
    let mut timeline = changing(LaneKind::Service, vec![State::solid("一")]);
    timeline.steps[0].change("甲", State::solid("零"));
    let found: Vec<_> =
        Layout::of(&timeline).spans.iter().map(|span| (span.from, span.to)).collect();
    assert_eq!(found, [(0, 1), (1, 2)]);
}

/// 書き込みを繰り返す、`count` 手の時系列。
fn long(count: usize) -> Timeline {
    let lanes = vec![
        Lane::new("帯", LaneKind::Band),
        Lane::new("A", LaneKind::Actor).tone(1),
        Lane::new("B", LaneKind::Actor).tone(2),
        Lane::new("係", LaneKind::Service),
        Lane::new("棚", LaneKind::Store),
    ];
    let mut builder = Builder::new("長い記録", lanes);
    for number in 1..=count {
        // 書くレーン、帯の有無、届くまでの遅れは、別々の周期で変える。
        let name = if number % 3 == 0 { "B" } else { "A" };
        let band = if number % 2 == 0 { State::solid("") } else { State::idle("") };
        let sent = (number - number % 4).max(1);
        builder = builder
            .step(number as u64 * 7, "書いた。")
            .mark(name, "書く")
            .state(name, State::solid(""))
            .state("係", State::solid("番").by(name))
            .state("棚", State::idle(&number.to_string()))
            .state("帯", band)
            .late(name, "棚", sent, Verdict::Yes, "受");
    }
    builder.done()
}

#[test]
fn two_thousand_steps_are_laid_out_and_drawn() {
    let timeline = long(2_000);
    let layout = Layout::of(&timeline);
    assert_eq!((layout.end(), layout.placed_arrows.len()), (2_001, 2_000));
    assert_eq!(layout.spans.iter().filter(|span| span.shape == Shape::Box).count(), 2_000);
    for svg in [timeline.horizontal(), timeline.vertical()] {
        assert_eq!(svg.matches("class=\"tl-stored").count(), 2_000);
        assert_eq!(svg.matches("class=\"tl-head\"").count(), 2_000);
    }
    // 見出しと手 0 の、2 行が加わる。
    assert!(timeline.text().contains("1960 手を省いた"));
}
