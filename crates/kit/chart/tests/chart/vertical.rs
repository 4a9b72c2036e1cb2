//! 縦の図の規則。時間は上から下へ進み、狭い欄に収まること。

use std::collections::BTreeMap;

use chart::{Lane, LaneKind, Shape, State, TimeUnit, Timeline, Verdict};
use roxmltree::Node;

use crate::element::{extent, is, path, step_of, words};
use crate::examples::{Builder, far_ahead, hand_over, lost_on_the_way, takeover};
use crate::ordinary::stories;
use crate::parsed::{Form, Parsed, each_in, no_faults, sorted, stories_in, with};

/// 狭い画面の欄に収まる図の幅。レーンを並べる 324 に、右の縁の 1 を足したものである。
const NARROW: i64 = 325;
/// 幅 360 の画面で、文字を 11 px より縮めずに収まる幅。
const PACKED: i64 = 387;
/// 棒の太さの半分。
const HALF_BAR: i64 = 5;

#[test]
fn no_words_lie_over_a_bar_or_in_the_box_of_another() {
    no_faults(&[Form::Vertical], |parsed, faults| {
        let bars = parsed.of_classes(&["tl-holds", "tl-believes", "tl-node"]);
        let bars: Vec<_> = bars.iter().map(extent).collect();
        let boxes: Vec<_> = parsed.of_class("tl-stored").iter().map(extent).collect();
        // 害と保護の言葉は、下を塗ってから書くので、重なってよい。
        for words in parsed.texts().iter().filter(|words| !words.is("tl-badge-word")) {
            if bars.iter().any(|bar| bar.meets(words.area)) {
                faults.push(format!("{} が棒にかかる", words.text));
            }
            if !words.is("tl-value") && boxes.iter().any(|stored| stored.meets(words.area)) {
                faults.push(format!("{} が箱にかかる", words.text));
            }
        }
    });
}

#[test]
fn every_word_of_a_box_is_inside_it() {
    no_faults(&[Form::Vertical], |parsed, faults| {
        let boxes: Vec<_> = parsed.of_class("tl-stored").iter().map(extent).collect();
        // 箱のレーンの名前も同じクラスだが、どの手にも属さないので除く。
        for node in parsed.of_class("tl-value").iter().filter(|node| step_of(node).is_some()) {
            if !boxes.iter().any(|stored| stored.holds(extent(node))) {
                faults.push(node.text().unwrap_or_default().to_owned());
            }
        }
    });
}

#[test]
fn a_story_with_up_to_five_lanes_fits_a_narrow_column() {
    let fitting: Vec<_> = stories_in(Form::Vertical).filter(|it| lane_count(it) <= 5).collect();
    let wide = fitting.iter().filter(|parsed| parsed.size().0 > NARROW);
    let wide: Vec<_> = wide.map(|parsed| format!("{}: {}", parsed.name, parsed.size().0)).collect();
    assert_eq!(wide, Vec::<String>::new());
    // 筋書きを読み損ねて、ほとんど何も確かめずに通ることを防ぐ。
    assert!(fitting.len() >= 50, "{} 本しか確かめていない", fitting.len());
}

/// 帯を除いた、レーンの数。
fn lane_count(parsed: &Parsed<'_>) -> usize {
    parsed.layout.lanes.iter().filter(|lane| lane.kind != LaneKind::Band).count()
}

#[test]
fn a_story_with_more_lanes_is_still_readable_in_a_narrow_column() {
    let packed: Vec<_> = stories_in(Form::Vertical).filter(|it| lane_count(it) > 5).collect();
    assert!(!packed.is_empty());
    for parsed in packed {
        assert!(parsed.size().0 <= PACKED, "{}: {}", parsed.name, parsed.size().0);
    }
}

/// レーンの棒の真ん中の横の位置。レーンの線はレーンの順に描かれ、帯と箱には線がない。
fn lane_xs(parsed: &Parsed<'_>) -> Vec<Option<i64>> {
    let mut lines = parsed.of_class("tl-lane").into_iter();
    let x = |lane: &Lane| match lane.kind {
        LaneKind::Band | LaneKind::Store => None,
        _ => Some(path(&lines.next().unwrap())[0].0),
    };
    let xs = parsed.layout.lanes.iter().map(x).collect();
    assert_eq!(lines.next(), None);
    xs
}

#[test]
fn bars_reach_from_row_to_row_on_the_line_of_their_lane() {
    let classes = ["tl-believes", "tl-holds", "tl-node", "tl-paused", "tl-dead"];
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        let xs = lane_xs(parsed);
        let bars = parsed
            .layout
            .spans
            .iter()
            .filter(|span| !matches!(span.shape, Shape::Band | Shape::Box));
        let wanted = bars.map(|span| (xs[span.lane].unwrap(), rows[span.from], rows[span.to]));
        let found = parsed.of_classes(&classes);
        let found = found.iter().map(extent).map(|area| (area.middle().0, area.top, area.bottom));
        assert_eq!(sorted(found), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn the_boxes_of_a_store_lie_one_below_the_other_without_a_gap() {
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        // 左の端が同じ箱は、同じレーンのものである。
        let mut lanes: BTreeMap<i64, Vec<_>> = BTreeMap::new();
        for stored in parsed.of_class("tl-stored") {
            let area = extent(&stored);
            let from = rows[step_of(&stored).unwrap()];
            assert!(area.top < from && from < area.bottom, "{}: 印の行から", parsed.name);
            lanes.entry(area.left).or_default().push(area);
        }

        // 箱は隙間なく続き、最後の箱は図の終わりに届く。
        for boxes in lanes.values() {
            for pair in boxes.windows(2) {
                assert_eq!(pair[0].bottom, pair[1].top, "{}", parsed.name);
            }
            assert_eq!(boxes.last().unwrap().bottom, *rows.last().unwrap(), "{}", parsed.name);
        }
    });
}

#[test]
fn a_band_covers_the_columns_of_the_actors_from_mark_to_mark() {
    each_in(Form::Vertical, |parsed| {
        let xs = lane_xs(parsed);
        let rows = parsed.middles();
        for band in parsed.of_class("tl-band") {
            let area = extent(&band);
            for (lane, x) in xs.iter().enumerate() {
                let Some(x) = x else { continue };
                // 棒が、太さも含めて帯の中にあるか。
                let inside = (area.left + HALF_BAR..area.right - HALF_BAR).contains(x);
                let covered = parsed.banded_lanes().contains(&lane);
                assert_eq!(inside, covered, "{}: レーン {lane}", parsed.name);
            }

            // 上下の端は、同じ手で始まる帯の区間のどれかに合う。
            let from = step_of(&band).unwrap();
            assert_eq!(area.top, rows[from], "{}", parsed.name);
            let spans = parsed.layout.spans.iter();
            let own = spans.filter(|span| span.shape == Shape::Band && span.from == from);
            assert!(own.map(|span| rows[span.to]).any(|end| end == area.bottom));
        }
    });
}

#[test]
fn the_cursor_stops_between_rows_and_crosses_no_words() {
    each_in(Form::Vertical, |parsed| {
        let stops = parsed.stops();
        let rows = parsed.middles();
        assert!(stops[stops.len() - 1] <= parsed.size().1, "{}", parsed.name);
        for (step, stop) in stops.iter().enumerate() {
            assert!(rows[step] < *stop && *stop < rows[step + 1], "{}: 手 {step}", parsed.name);
            // どの言葉も、前の手の線と、自分の手の線の間にある。
            let above = if step == 0 { 0 } else { stops[step - 1] };
            for node in parsed.of_step(step).filter(|node| node.has_tag_name("text")) {
                let area = words(&node).area;
                let is_between = above <= area.top && area.bottom <= *stop;
                assert!(is_between, "{}: 手 {step} と {:?}", parsed.name, node.text());
            }
        }
    });
}

#[test]
fn marks_stand_on_their_lane_in_their_row() {
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        let xs = lane_xs(parsed);
        for act in parsed.of_class("tl-act") {
            assert_eq!(extent(&act).middle().1, rows[step_of(&act).unwrap()], "{}", parsed.name);
        }

        // 線のあるレーンの印だけを比べる。箱のレーンには線がない。
        let points = parsed.layout.placed_marks.iter();
        let wanted = points.filter_map(|point| Some((xs[point.lane]?, rows[point.step])));
        // 手を打つものの印(`tl-act`)と、高さのない横線で描く印(`tl-note`)を集める。
        let is_mark = |node: &Node<'_, '_>| {
            is(node, "tl-act") || (is(node, "tl-note") && extent(node).top == extent(node).bottom)
        };
        let marks = parsed.elements().filter(is_mark).map(|mark| extent(&mark).middle());
        // 箱の印は、レーンの線の上にないので除く。
        let found = marks.filter(|(x, _)| xs.contains(&Some(*x)));
        assert_eq!(sorted(found), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn an_arrow_leaves_the_row_where_it_is_sent_and_runs_level_in_the_row_where_it_arrives() {
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        for (placed_arrow, line) in parsed.arrows() {
            let (_, start) = parsed.departure(placed_arrow, &line);
            assert_eq!(start, rows[placed_arrow.sent], "{}", parsed.name);
            // 届く行の線は、同じ高さの 2 点を結ぶ。
            let ys: Vec<i64> = path(&line).iter().map(|(_, y)| *y).collect();
            assert_eq!(ys, [rows[placed_arrow.step]; 2], "{}", parsed.name);
        }
    });
}

#[test]
fn a_late_arrow_comes_down_left_of_the_lane_that_sent_it() {
    each_in(Form::Vertical, |parsed| {
        let xs = lane_xs(parsed);
        for (placed_arrow, line) in
            parsed.arrows().filter(|(placed_arrow, _)| placed_arrow.sent < placed_arrow.step)
        {
            let (x, _) = path(&line)[0];
            // 箱のレーンには線がないので、箱から出たものは比べない。
            assert!(xs[placed_arrow.from].is_none_or(|from| x < from), "{}", parsed.name);
        }
    });
}

#[test]
fn an_arrow_that_arrives_reaches_from_bar_to_bar() {
    each_in(Form::Vertical, |parsed| {
        let xs = lane_xs(parsed);
        for (placed_arrow, line) in parsed.arrows() {
            // 箱には棒がないので、箱を出入りする矢印は除く。届かなかった矢印も除く。
            let (Some(from), Some(to)) = (xs[placed_arrow.from], xs[placed_arrow.to]) else {
                continue;
            };
            if matches!(placed_arrow.verdict, Verdict::Lost | Verdict::Pending) {
                continue;
            }
            // 線の始まりが棒の縁から離れてよいのは、1 までである。
            // 終わりは、それに矢じりの長さの 8 を足した 9 まで、宛先の棒の縁から離れてよい。
            let (start, _) = parsed.departure(placed_arrow, &line);
            let (end, _) = path(&line)[1];
            assert!((start - from).abs() <= HALF_BAR + 1, "{}: {placed_arrow:?}", parsed.name);
            assert!((end - to).abs() <= HALF_BAR + 9, "{}: {placed_arrow:?}", parsed.name);
        }
    });
}

#[test]
fn what_is_lost_ends_between_its_sender_and_the_next_lane() {
    with(&lost_on_the_way(), Form::Vertical, |parsed| {
        let xs = lane_xs(parsed);
        let heads = parsed.of_class("tl-round").into_iter().filter(|head| is(head, "tl-lost"));
        let heads: Vec<i64> = heads.map(|head| extent(&head).middle().0).collect();
        // レーンは、A、ロックの順に並ぶ。
        let a = xs[0].unwrap();
        let service = xs[1].unwrap();
        // 失われるのは、要求と応答と、言葉のない書き込みの 3 つである。
        assert_eq!(heads.len(), 3);
        // A が右へ送ったものも、ロックが左へ送ったものも、この 2 つのレーンの間で消える。
        assert!(heads.iter().all(|head| a < *head && *head < service), "{heads:?}");
    });
}

#[test]
fn the_words_of_a_row_with_an_arrow_are_above_it_and_those_of_a_node_below() {
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        let xs = lane_xs(parsed);
        for placed_arrow in &parsed.layout.placed_arrows {
            let y = rows[placed_arrow.step];
            for node in parsed.of_step_and_class(placed_arrow.step, "tl-word") {
                let area = words(&node).area;
                // 言葉は棒の右に書くので、すぐ左にある棒が、その言葉のレーンである。
                let lane = xs.iter().rposition(|x| x.is_some_and(|x| x < area.left)).unwrap();
                let is_clear = match parsed.layout.lanes[lane].kind {
                    LaneKind::Node => area.top > y,
                    _ if words(&node).is("tl-fault-word") => area.top > y,
                    _ => area.bottom < y,
                };
                assert!(is_clear, "{}: {:?}", parsed.name, node.text());
            }
        }
    });
}

#[test]
fn the_margin_is_as_wide_as_the_times_need() {
    // 左の余白の幅は、最初の棒の位置で比べる。
    let margin = |timeline: &Timeline| {
        with(timeline, Form::Vertical, |parsed| *lane_xs(parsed).iter().flatten().next().unwrap())
    };
    // 時刻の桁数が同じなら余白も同じで、`far_ahead` の 7 桁の時刻は余白を広げる。
    assert_eq!(margin(&takeover()), margin(&hand_over()));
    assert!(margin(&far_ahead()) > margin(&takeover()));
}

#[test]
fn every_unit_is_written_inside_the_margin() {
    for unit in [TimeUnit::Logical, TimeUnit::Seconds, TimeUnit::Milliseconds] {
        let timeline = Timeline { unit, ..takeover() };
        with(&timeline, Form::Vertical, |parsed| {
            let texts = parsed.texts();
            let area = parsed.area_of(unit.word());
            assert!(area.left >= 0, "{unit}");
            // 単位に重なる言葉は、単位そのものだけである。
            assert_eq!(texts.iter().filter(|words| words.area.meets(area)).count(), 1, "{unit}");
        });
    }
}

#[test]
fn a_sign_is_never_parted_from_its_words() {
    each_in(Form::Vertical, |parsed| {
        for step in 0..parsed.layout.end() {
            let judged = parsed.of_step_and_class(step, "tl-judged");
            let alone = judged.iter().filter(|node| node.text() == Some(Verdict::No.sign()));
            // 記号だけの行は、その手で拒否された、言葉のない矢印の数までしかない。
            let arrows = parsed.timeline.steps[step].arrows.iter();
            let wordless = arrows.filter(|it| it.verdict == Verdict::No && it.label.is_empty());
            assert!(alone.count() <= wordless.count(), "{}: 手 {step}", parsed.name);
        }
    });
}

/// 手 `step` で箱に書いた言葉の、折ったあとの行。
fn box_lines(timeline: &Timeline, step: usize) -> Vec<String> {
    with(timeline, Form::Vertical, |parsed| {
        parsed.of_step_and_class(step, "tl-value").iter().map(|node| words(node).text).collect()
    })
}

#[test]
fn a_number_stays_on_the_line_of_the_word_before_it() {
    let timeline = Builder::new("長い数", vec![Lane::new("行", LaneKind::Store)])
        .step(1, "書いた。")
        .state("行", State::idle("最後に受理した トークンは 123456789012345"))
        .done();
    assert_eq!(box_lines(&timeline, 1), ["最後に受理した", "トークンは 123456789012345"]);
}

#[test]
fn spare_width_goes_to_the_lane_where_it_saves_the_most_lines() {
    // 広げられるのは片方だけで、左なら 1 行、右なら 2 行減る。
    let lanes = ["左", "右"].map(|name| Lane::new(name, LaneKind::Store)).into();
    let timeline = Builder::new("幅の取り合い", lanes)
        .step(1, "左に書いた。")
        .state("左", State::idle("注文の在庫 残りわずか"))
        .step(2, "右に書いた。")
        .state("右", State::idle("注文の支払い 確認している"))
        .step(3, "右に書いた。")
        .state("右", State::idle("注文の支払い 確認を終えた"))
        .done();
    // 左の箱(手 1)は 2 行に折れ、右の箱(手 2 と 3)は 1 行に収まる。
    assert_eq!([1, 2, 3].map(|step| box_lines(&timeline, step).len()), [2, 1, 1]);
}

#[test]
fn the_label_of_a_loss_lies_on_the_lost_value_and_not_on_the_one_that_survived() {
    each_in(Form::Vertical, |parsed| {
        let rows = parsed.middles();
        for badge in &parsed.layout.badges {
            let Some(span) = &badge.erased else { continue };
            let words = parsed.of_step_and_class(badge.step, "tl-badge-word");
            let lost = rows[span.from]..rows[badge.step];
            let is_on_lost = words.iter().map(extent).any(|area| lost.contains(&area.bottom));
            assert!(is_on_lost, "{}: {}", parsed.name, badge.label);
        }
    });
}

#[test]
fn a_reason_stands_right_under_its_refusal_and_off_the_bar_of_another() {
    let (_, timeline) = stories().iter().find(|(name, _)| name == "fencing::gc_pause").unwrap();
    with(timeline, Form::Vertical, |parsed| {
        let plates = parsed.of_class("tl-badge");
        let reason = extent(plates.iter().find(|it| it.has_tag_name("rect")).unwrap());
        let refusal = parsed.area_of("⊘ 拒否");
        assert!((0..12).contains(&(reason.top - refusal.bottom)), "{reason:?} {refusal:?}");
        assert!(!parsed.of_class("tl-holds").iter().any(|bar| extent(bar).meets(reason)));
    });
}

#[test]
fn no_line_is_one_japanese_letter_or_begins_with_a_unit_or_a_particle() {
    for parsed in stories_in(Form::Vertical) {
        // 見出しの「手」と「秒」は、どの手にも属さない。
        let lines = parsed.elements().filter(|node| step_of(node).is_some());
        for line in lines.filter_map(|node| node.text()) {
            let is_lone =
                line.chars().count() == 1 && line.starts_with(|it| ('ぁ'..='龠').contains(&it));
            let is_parted = line.starts_with(['秒', '個', '台', 'を', 'が', 'の', 'は']);
            assert!(!is_lone && !is_parted, "{}: {line}", parsed.name);
        }
    }
}

#[test]
fn a_late_refusal_repeats_what_was_sent() {
    let (_, timeline) = stories().iter().find(|(it, _)| it == "fencing::delayed_packet").unwrap();
    for form in Form::BOTH {
        assert!(form.draw(timeline).contains(">送信 97 が"), "{form:?}");
    }
}
