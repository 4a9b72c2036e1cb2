//! 横の図の規則。時間は左から右へ進み、どの段も、どの列も、決まったところにあること。

use chart::{Lane, LaneKind, Shape, Span, State, Verdict};

use crate::element::{extent, is, path, rect, step_of, width, words};
use crate::examples::{Builder, all, blank, hand_over, lost_on_the_way};
use crate::parsed::{Form, Parsed, each_in, sorted, with};

/// 段の縦の位置。段の線はレーンの順に描かれ、帯の段には線がない。
fn lane_ys(parsed: &Parsed<'_>) -> Vec<Option<i64>> {
    let mut lines = parsed.of_class("tl-lane").into_iter();
    let y = |lane: &Lane| match lane.kind {
        LaneKind::Band => None,
        _ => Some(path(&lines.next().unwrap())[0].1),
    };
    let ys = parsed.layout.lanes.iter().map(y).collect();
    assert_eq!(lines.next(), None);
    ys
}

/// 描き方が `shapes` のどれかである区間。
fn spans<'p>(parsed: &'p Parsed<'_>, shapes: &'p [Shape]) -> impl Iterator<Item = &'p Span> {
    parsed.layout.spans.iter().filter(|span| shapes.contains(&span.shape))
}

#[test]
fn the_first_stop_is_where_the_lanes_begin_and_the_last_is_the_right_edge() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        for line in parsed.of_class("tl-lane") {
            let ends = path(&line);
            assert_eq!((ends[0].0, ends[1].0), (columns[0], parsed.size().0), "{}", parsed.name);
        }

        // 手の番号は、その手でカーソルを置く列に書く。
        for number in parsed.of_class("tl-step") {
            let step = step_of(&number).unwrap();
            assert_eq!(words(&number).x, columns[step], "{}: 手 {step}", parsed.name);
        }
    });
}

#[test]
fn the_names_stand_left_of_the_lanes_on_their_lines() {
    each_in(Form::Horizontal, |parsed| {
        let left = parsed.middles()[0];
        let lines = lane_ys(parsed).into_iter().flatten();
        // 見出し(`tl-dim`)を除いた名前は、段の線と同じ順に並ぶ。
        let names = parsed.of_class("tl-name").into_iter().filter(|name| !is(name, "tl-dim"));
        for (name, y) in names.zip(lines) {
            let name = words(&name);
            // 文字の並ぶ線は、文字の高さの半分までなら、段の線からずれてよい。
            assert!((name.baseline - y).abs() <= 6, "{}: {}", parsed.name, name.text);
            assert!(name.area.right < left, "{}: {}", parsed.name, name.text);
        }
    });
}

#[test]
fn a_long_name_of_a_lane_moves_the_lanes_to_the_right() {
    let lanes = vec![Lane::new("とても長い名前のレーン", LaneKind::Actor)];
    let timeline = Builder::new("題", lanes).step(0, "").done();
    with(&timeline, Form::Horizontal, |parsed| {
        assert!(parsed.middles()[0] > width("とても長い名前のレーン"));
    });
}

#[test]
fn a_line_is_ruled_halfway_only_where_time_advances() {
    each_in(Form::Horizontal, |parsed| {
        let times = &parsed.layout.times;
        let columns = parsed.middles();
        // 手 0 は始まる前なので、手 1 との間には線がない。
        let advancing = (2..times.len()).filter(|step| times[*step] != times[step - 1]);
        let wanted: Vec<i64> =
            advancing.map(|step| columns[step].midpoint(columns[step - 1])).collect();
        let rules = parsed.of_class("tl-rule");
        let ruled: Vec<i64> = rules.iter().map(|rule| extent(rule).middle().0).collect();
        assert_eq!(ruled, wanted, "{}", parsed.name);
    });
}

/// 箱の上の端から、段の線まで。値に言葉を添える箱は、下へだけ伸びる。
const LID: i64 = 14;

#[test]
fn bars_and_boxes_reach_from_column_to_column_on_the_line_of_their_lane() {
    let shapes = [Shape::Hollow, Shape::Solid, Shape::Box, Shape::Paused, Shape::Dead];
    let classes = ["tl-believes", "tl-holds", "tl-node", "tl-stored", "tl-paused", "tl-dead"];
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        let ys = lane_ys(parsed);
        let wanted = spans(parsed, &shapes)
            .map(|span| (columns[span.from], columns[span.to], ys[span.lane].unwrap()));
        let bars = parsed.of_classes(&classes);
        let found = bars.iter().map(|bar| {
            let area = extent(bar);
            let y = if is(bar, "tl-stored") { area.top + LID } else { area.middle().1 };
            (area.left, area.right, y)
        });
        assert_eq!(sorted(found), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn a_band_covers_the_lanes_of_the_actors_and_no_other() {
    each_in(Form::Horizontal, |parsed| {
        let ys = lane_ys(parsed);
        for band in parsed.of_class("tl-band") {
            let area = rect(&band);
            for (lane, y) in ys.iter().enumerate() {
                let Some(y) = y else { continue };
                // かかる段は、線の上下の言葉まで覆う。かからない段は、棒にも触れない。
                let inside = area.top < y - 20 && y + 20 < area.bottom;
                let outside = area.bottom < y - 10 || y + 10 < area.top;
                let covered = parsed.banded_lanes().contains(&lane);
                assert!(if covered { inside } else { outside }, "{}: 段 {lane}", parsed.name);
            }
        }
    });
}

#[test]
fn a_band_reaches_from_column_to_column() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        for band in parsed.of_class("tl-band") {
            let area = rect(&band);
            // 左右の端は、同じ手で始まる帯の区間のどれかに合う。
            let from = step_of(&band).unwrap();
            let own = spans(parsed, &[Shape::Band]).filter(|span| span.from == from);
            let mut ends = own.map(|span| (columns[span.from], columns[span.to]));
            assert!(ends.any(|ends| ends == (area.left, area.right)), "{}", parsed.name);
        }
    });
}

#[test]
fn the_value_is_written_inside_its_box() {
    each_in(Form::Horizontal, |parsed| {
        for stored in parsed.of_class("tl-stored") {
            let area = rect(&stored);
            let step = step_of(&stored).unwrap();
            let own = parsed.of_step(step).filter(|node| node.has_tag_name("text"));
            // 同じ手の言葉のうち、箱の高さにあり、箱の左の端より右で始まるものが値である。
            let inside = own.map(|node| words(&node)).filter(|it| {
                (area.top..area.bottom).contains(&it.baseline) && it.area.left >= area.left
            });
            for (line, value) in (0..).zip(inside) {
                assert!(value.area.right <= area.right, "{}: {}", parsed.name, value.text);
                // 文字の並ぶ線は、文字の真ん中より 5 だけ下にある。添えた言葉は、その次の行にある。
                assert_eq!(value.baseline, area.top + LID + 5 + line * 16, "{}", parsed.name);
            }
        }
    });
}

#[test]
fn marks_stand_on_their_lane_in_their_column() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        let ys = lane_ys(parsed);
        let points = parsed.layout.placed_marks.iter();
        let wanted = points.map(|point| (columns[point.step], ys[point.lane].unwrap()));
        let marks = parsed.of_classes(&["tl-act", "tl-note"]);
        let found = marks.iter().map(|mark| extent(mark).middle());
        assert_eq!(sorted(found), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn the_label_of_a_mark_is_above_its_lane_and_a_second_one_below() {
    with(&hand_over(), Form::Horizontal, |parsed| {
        // 段 1 は B である。「取得 #2」と「返事なし」は、同じ手の 1 つ目と 2 つ目の印である。
        let y = lane_ys(parsed)[1].unwrap();
        let baseline = |label: &str| {
            let mut labels = parsed.of_class("tl-label").into_iter().map(|label| words(&label));
            labels.find(|words| words.text == label).unwrap().baseline
        };
        // 棒の縁まで 6、隙間が 6 である。下の側では、文字の高さの 10 も加わる。
        assert_eq!(baseline("取得 #2"), y - 12);
        assert_eq!(baseline("クラッシュ"), y - 12);
        assert_eq!(baseline("返事なし"), y + 22);
    });
}

#[test]
fn an_arrow_leaves_its_lane_and_heads_for_another() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        let ys = lane_ys(parsed);
        for (placed_arrow, line) in parsed.arrows() {
            // 横には、送った手の列から、届いた手の列まで進む。
            let (start_x, start_y) = parsed.departure(placed_arrow, &line);
            let (end_x, end_y) = *path(&line).last().unwrap();
            assert_eq!((start_x, end_x), (columns[placed_arrow.sent], columns[placed_arrow.step]));

            let from = ys[placed_arrow.from].unwrap();
            let to = ys[placed_arrow.to].unwrap();
            // 縦の隔たりは、矢印の進む向きを正として測る。
            let direction = if from < to { 1 } else { -1 };
            // 段の線から棒や箱の縁までは、6 以上 15 以下である。どの範囲にも余裕を持たせる。
            let offset = (start_y - from) * direction;
            assert!((5..=16).contains(&offset), "{}: すぐそばから", parsed.name);

            // どこで終わるかは、宛先の種類と判定で決まる。
            let rest = (to - end_y) * direction;
            if parsed.layout.lanes[placed_arrow.to].kind == LaneKind::Node {
                assert_eq!(rest, 0, "{}: 丸の真ん中まで", parsed.name);
            } else if placed_arrow.verdict == Verdict::Lost {
                // 送った段に添えた言葉の高さで消え、宛先には触れない。
                let gone = (end_y - from) * direction;
                assert!((10..60).contains(&gone) && rest > 10, "{}: 途中まで", parsed.name);
            } else {
                // 縁よりも、矢じりの長さの 8 だけ手前で終わる。
                assert!((12..=24).contains(&rest), "{}: 手前まで", parsed.name);
            }
        }
    });
}

#[test]
fn an_arrowhead_points_along_its_line_to_the_lane_it_reaches() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        let ys = lane_ys(parsed);
        // 矢じりは矢印と同じ順に描かれる。途中で消えるものには、矢じりがない。
        let reached = parsed.layout.placed_arrows.iter().filter(|it| it.verdict != Verdict::Lost);
        for (placed_arrow, head) in reached.zip(parsed.of_class("tl-head")) {
            let points = path(&head);
            let to = ys[placed_arrow.to].unwrap();
            // 矢じりは三角形で、最初の点が先端である。
            let (tip_x, tip_y) = points[0];
            let (_, base_y) = points[1];
            assert_eq!((points.len(), tip_x), (3, columns[placed_arrow.step]), "{}", parsed.name);
            assert!((tip_y - to).abs() < (base_y - to).abs(), "{}", parsed.name);
        }
    });
}

#[test]
fn what_is_lost_ends_beside_its_words() {
    with(&lost_on_the_way(), Form::Horizontal, |parsed| {
        let mut heads = parsed.of_class("tl-round");
        heads.retain(|head| is(head, "tl-lost"));
        // 失われるのは、要求と応答と、言葉のない書き込みの 3 つである。
        assert_eq!(heads.len(), 3);
        for label in ["要求", "返事"] {
            let mut verdicts = parsed.of_class("tl-verdict").into_iter().map(|node| words(&node));
            let label = verdicts.find(|words| words.text == label).unwrap();
            // 丸は、言葉と同じ高さの、1 文字も離れていない左にある。
            let beside = heads.iter().map(extent).filter(|head| {
                (0..=12).contains(&(label.area.left - head.right))
                    && (label.area.top..=label.area.bottom).contains(&head.middle().1)
            });
            assert_eq!(beside.count(), 1, "{}", label.text);
        }
    });
}

/// 途中で消える矢印は、間の段を通らないので、そこの言葉をよけさせない。
#[test]
fn what_is_lost_moves_no_words_on_the_lanes_between() {
    // B の言葉の横の位置と、B の段(段 1)からの高さ。
    // `verdict` が `None` なら、矢印を引かない。
    let waiting = |verdict: Option<Verdict>| {
        let mut builder = blank().step(0, "").mark("A", "送る").mark("B", "待つ");
        if let Some(verdict) = verdict {
            builder = builder.arrow("A", "棚", verdict, "x");
        }
        with(&builder.done(), Form::Horizontal, |parsed| {
            let texts = parsed.of_classes(&["tl-label", "tl-word"]);
            let mut texts = texts.iter().map(words);
            let found = texts.find(|words| words.text == "待つ").unwrap();
            (found.x, lane_ys(parsed)[1].unwrap() - found.baseline)
        })
    };
    assert_eq!(waiting(Some(Verdict::Lost)), waiting(None));
    // 届く矢印は B の段を横切るので、言葉がよける。
    assert_ne!(waiting(Some(Verdict::Yes)), waiting(None));
}

#[test]
fn a_round_with_its_verdict_stands_on_a_node_that_is_reached() {
    each_in(Form::Horizontal, |parsed| {
        let columns = parsed.middles();
        let ys = lane_ys(parsed);
        let placed_arrows = parsed.layout.placed_arrows.iter();
        let reached = placed_arrows
            .filter(|placed_arrow| parsed.layout.lanes[placed_arrow.to].kind == LaneKind::Node);
        let rounds = parsed.of_class("tl-round");
        for placed_arrow in reached {
            let class = match placed_arrow.verdict {
                Verdict::Yes => "tl-ok",
                Verdict::No => "tl-ng",
                Verdict::Lost => "tl-lost",
                // まだ途中にあるものには、丸ではなく封筒を描く。
                Verdict::Pending => continue,
            };
            let at = (columns[placed_arrow.step], ys[placed_arrow.to].unwrap());
            let stands = rounds.iter().any(|it| is(it, class) && extent(it).middle() == at);
            assert!(stands, "{}: {placed_arrow:?}", parsed.name);
        }
    });
}

#[test]
fn changing_only_the_labels_of_verdicts_changes_no_column() {
    let written = |label: &str| {
        let lanes = vec![Lane::new("A", LaneKind::Actor), Lane::new("棚", LaneKind::Store)];
        let builder = Builder::new("題", lanes).step(0, "").mark("A", "書く");
        builder.arrow("A", "棚", Verdict::Yes, label).step(0, "").done()
    };
    let columns = |label: &str| with(&written(label), Form::Horizontal, |parsed| parsed.middles());
    assert_eq!(columns("受理"), columns("拒否 1 < 2"));
    // 列に収まらないほど長い言葉だけは、列を広げる。
    assert_ne!(columns("受理"), columns("拒否 1000000000 < 2000000000"));
}

#[test]
fn its_width_is_told_without_drawing_it() {
    for timeline in all() {
        with(&timeline, Form::Horizontal, |parsed| {
            assert_eq!(timeline.horizontal_width() as i64, parsed.size().0, "{}", parsed.name);
        });
    }
}

#[test]
fn words_moved_aside_by_an_arrow_end_before_those_of_the_next_column() {
    let lanes = ["A", "B"].map(|name| Lane::new(name, LaneKind::Actor)).into();
    let timeline = Builder::new("矢印をよけた言葉", lanes)
        .step(1, "B が通知を受け取った。")
        .arrow("A", "B", Verdict::Yes, "")
        .mark("B", "通知を受け取る")
        .step(2, "B が取得した。")
        .mark("B", "ロックを取得する")
        .done();
    with(&timeline, Form::Horizontal, |parsed| {
        assert!(parsed.area_of("通知を受け取る").right < parsed.area_of("ロックを取得する").left);
    });
}

#[test]
fn a_band_listed_below_every_actor_covers_only_its_own_name() {
    let lanes = vec![Lane::new("A", LaneKind::Actor), Lane::new("帯", LaneKind::Band)];
    let timeline = Builder::new("題", lanes).step(0, "").state("帯", State::solid("")).done();
    with(&timeline, Form::Horizontal, |parsed| {
        let band = rect(&parsed.of_class("tl-band")[0]);
        // 帯は A の段(段 0)より下で始まり、帯の名前の並ぶ線で終わる。
        assert!(lane_ys(parsed)[0].unwrap() < band.top);
        assert_eq!(band.bottom, words(&parsed.of_class("tl-band-name")[0]).baseline);
    });
}
