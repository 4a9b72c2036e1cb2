//! 横と縦の両方の図が守る規則。
//! 正しい XML で、言葉が重ならず、図からはみ出さず、起きたことをすべて含むこと。

use std::collections::BTreeMap;

use chart::{LaneKind, Layout, PlacedArrow, PlacedMark, Shape, Span, Verdict};
use roxmltree::Node;

use crate::element::{Area, classes, extent, is, path, pieces, step_of, words};
use crate::examples::{nothing, takeover};
use crate::parsed::{Form, Parsed, each, no_faults, sorted, with};

#[test]
fn it_is_well_formed_with_a_title_and_a_description() {
    each(|parsed| {
        let svg = parsed.root();
        assert_eq!((svg.tag_name().name(), svg.attribute("role")), ("svg", Some("img")));
        assert_eq!(svg.tag_name().namespace(), Some("http://www.w3.org/2000/svg"));
        let form = match parsed.form {
            Form::Horizontal => "tl tl-across",
            Form::Vertical => "tl tl-down",
        };
        assert_eq!(svg.attribute("class"), Some(form));

        // 最初の 2 つの子は、題と説明である。
        let children: Vec<_> = svg.children().filter(Node::is_element).take(2).collect();
        let names: Vec<_> = children.iter().map(|child| child.tag_name().name()).collect();
        assert_eq!(names, ["title", "desc"], "{}", parsed.name);
        assert!(children[0].text().is_some_and(|title| !title.is_empty()), "{}", parsed.name);
    });
}

#[test]
fn the_title_and_every_word_are_escaped() {
    let mut timeline = takeover();
    timeline.title = "1 < 2 && 2 > 1".to_owned();
    timeline.steps[1].words = "<b>&amp;".to_owned();
    for form in Form::BOTH {
        with(&timeline, form, |parsed| {
            let element = |tag: &str| {
                let mut found = parsed.document.descendants();
                found.find(|node| node.has_tag_name(("http://www.w3.org/2000/svg", tag))).unwrap()
            };
            assert_eq!(element("title").text(), Some("1 < 2 && 2 > 1"));
            assert!(element("desc").text().unwrap().starts_with("時刻 0: <b>&amp;時刻 2: "));
        });
        assert!(form.draw(&timeline).contains("1 &lt; 2 &amp;&amp; 2 &gt; 1"));
    }
}

#[test]
fn the_description_tells_every_step_with_its_time() {
    each(|parsed| {
        let Parsed { name, timeline, .. } = parsed;
        // 手 0 は始まる前なので、文がない。単位のない図では、時刻を添えない。
        let steps = timeline.steps.iter().skip(1);
        let sentences = steps.map(|step| match timeline.unit.word() {
            "" => step.words.clone(),
            _ => format!("{}: {}", timeline.when(step.time), step.words),
        });
        let wanted: String = sentences.collect();
        let desc = parsed.document.descendants().find(|it| it.has_tag_name("desc"));
        assert_eq!(desc.unwrap().text().unwrap_or_default(), wanted, "{name}");
    });
}

#[test]
fn it_has_no_ids_and_no_styles_of_its_own() {
    each(|parsed| {
        for node in parsed.document.descendants() {
            for attribute in ["id", "style", "fill", "stroke", "href"] {
                assert_eq!(node.attribute(attribute), None, "{}: {node:?}", parsed.name);
            }
        }
    });
}

/// 座標を読むので、どれも整数であることも確かめる。
#[test]
fn everything_lies_inside_the_view_box() {
    no_faults(&Form::BOTH, |parsed, faults| {
        let (right, bottom) = parsed.size();
        let view_box = format!("0 0 {right} {bottom}");
        assert_eq!(parsed.root().attribute("viewBox"), Some(view_box.as_str()), "{}", parsed.name);
        let all = Area { left: 0, top: 0, right, bottom };
        for node in parsed.elements().filter(|node| !all.holds(extent(node))) {
            faults.push(format!("{:?} {}", extent(&node), source_of(&node)));
        }
    });
}

#[test]
fn no_words_overlap_other_words() {
    no_faults(&Form::BOTH, |parsed, faults| {
        let texts = parsed.texts();
        for (index, one) in texts.iter().enumerate() {
            for other in texts[index + 1..].iter().filter(|other| one.area.meets(other.area)) {
                faults.push(format!("{} と {}", one.text, other.text));
            }
        }
    });
}

#[test]
fn no_line_of_a_flight_crosses_words() {
    no_faults(&Form::BOTH, |parsed, faults| {
        let lines = parsed.of_classes(&["tl-arrow", "tl-transit", "tl-instant"]);
        let heads = parsed.of_classes(&[
            "tl-head",
            "tl-barrier",
            "tl-round",
            "tl-envelope",
            "tl-cause-head",
        ]);
        // 位置は、言葉ごとに読み直さずに済むように、先に求めておく。
        let lines: Vec<_> = lines.iter().map(|line| (line, pieces(line))).collect();
        let heads: Vec<_> = heads.iter().map(|head| (head, extent(head))).collect();
        // 害と保護の言葉は、線の上を塗ってから書く。
        for words in parsed.texts().iter().filter(|words| !words.is("tl-badge-word")) {
            for (line, pieces) in &lines {
                if pieces.iter().any(|piece| piece.meets(words.area)) {
                    faults.push(format!("{} を {} が横切る", words.text, source_of(line)));
                }
            }
            for (head, _) in heads.iter().filter(|(_, area)| area.meets(words.area)) {
                faults.push(format!("{} に {} がかかる", words.text, source_of(head)));
            }
        }
    });
}

/// 要素の書かれ方。
fn source_of(node: &Node<'_, '_>) -> String {
    node.document().input_text()[node.range()].to_owned()
}

#[test]
fn the_stops_are_one_growing_number_for_each_step() {
    each(|parsed| {
        let name = &parsed.name;
        let stops = parsed.stops();
        assert_eq!(stops.len(), parsed.timeline.steps.len(), "{name}");
        assert!(stops.is_sorted_by(|one, next| one < next), "{name}: {stops:?}");
    });
}

#[test]
fn the_layers_lie_in_order_with_the_cursor_above_the_ground() {
    each(|parsed| {
        let layers = parsed.root().children().filter(|node| node.has_tag_name("g"));
        let layers: Vec<&str> = layers.filter_map(|layer| layer.attribute("class")).collect();
        let wanted = ["tl-ground", "pl-cursor", "tl-flights", "tl-words", "tl-names"];
        assert_eq!(layers, wanted, "{}", parsed.name);
    });
}

#[test]
fn the_cursor_is_a_veil_and_a_line_over_the_whole_figure() {
    each(|parsed| {
        let (width, height) = parsed.size();
        let cursor = parsed.root().children().find(|node| is(node, "pl-cursor")).unwrap();
        let parts: Vec<Node<'_, '_>> = cursor.children().collect();
        assert_eq!(parts.len(), 2);
        assert!(is(&parts[0], "pl-veil") && is(&parts[1], "pl-line"));
        // 横の図では、幕は時刻の下から、線は手の番号の下から始まる。
        // 42 と 22 は、手を並べた図の上の端から、それぞれの位置までの距離である。
        let (top, line) = match parsed.form {
            Form::Horizontal => (42, [(0, 22), (0, height)]),
            Form::Vertical => (0, [(0, 0), (width, 0)]),
        };
        let veil = extent(&parts[0]);
        assert_eq!((veil.left, veil.top), (0, top));
        assert!(veil.right >= width && veil.bottom >= height);
        assert_eq!(path(&parts[1]), line, "{}", parsed.name);
    });
}

#[test]
fn everything_but_the_ruled_paper_belongs_to_a_step() {
    let paper = ["tl-name", "tl-head-name", "tl-value", "tl-lane", "tl-rule"];
    each(|parsed| {
        for node in parsed.elements() {
            let of_paper = classes(&node).any(|own| paper.contains(&own));
            let step = step_of(&node);
            assert!(step.is_some() || of_paper, "{}: {node:?}", parsed.name);
            assert!(step.is_none_or(|step| step < parsed.layout.end()), "{}", parsed.name);
        }
    });
}

/// 区間を描く要素のクラス。
fn class_of(span: &Span, layout: &Layout) -> &'static str {
    match span.shape {
        Shape::Band => "tl-band",
        Shape::Hollow => "tl-believes",
        Shape::Solid if layout.lanes[span.lane].kind == LaneKind::Node => "tl-node",
        Shape::Solid => "tl-holds",
        Shape::Box => "tl-stored",
        Shape::Paused => "tl-paused",
        Shape::Dead => "tl-dead",
    }
}

/// `names` の要素の、手とクラス。色と判定のクラスも含める。
fn steps_and_classes(parsed: &Parsed<'_>, names: &[&str]) -> Vec<(usize, String)> {
    let wanted = parsed.of_classes(names);
    sorted(wanted.iter().map(|node| {
        let step = step_of(node).unwrap_or_else(|| panic!("{}: {node:?}", parsed.name));
        (step, node.attribute("class").unwrap_or_default().to_owned())
    }))
}

#[test]
fn every_span_of_the_layout_is_drawn_once_in_the_step_where_it_begins() {
    let names =
        ["tl-band", "tl-believes", "tl-node", "tl-holds", "tl-stored", "tl-paused", "tl-dead"];
    each(|parsed| {
        let wanted = parsed.layout.spans.iter().map(|span| {
            let mut class = class_of(span, &parsed.layout).to_owned();
            if let (Shape::Hollow | Shape::Solid, Some(tone)) = (span.shape, span.tone) {
                class += &format!(" tl-{tone}");
            }
            (span.from, class)
        });
        assert_eq!(steps_and_classes(parsed, &names), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn every_point_of_the_layout_is_drawn_once_in_its_step() {
    each(|parsed| {
        let wanted = parsed.layout.placed_marks.iter().map(|point| {
            let lane = &parsed.layout.lanes[point.lane];
            let tone = lane.tone.map(|tone| format!(" tl-{tone}")).unwrap_or_default();
            let class = match lane.kind {
                LaneKind::Actor => format!("tl-act{tone}"),
                _ => "tl-note".to_owned(),
            };
            (point.step, class)
        });
        assert_eq!(
            steps_and_classes(parsed, &["tl-act", "tl-note"]),
            sorted(wanted),
            "{}",
            parsed.name
        );
    });
}

#[test]
fn every_flight_is_drawn_on_its_way_from_the_sending_step_and_with_its_end_where_it_arrives() {
    each(|parsed| {
        // 矢印ごとに、描かれるはずの部品の、手とクラスを挙げる。
        let mut wanted = Vec::new();
        for PlacedArrow { sent, step, to, verdict, .. } in &parsed.layout.placed_arrows {
            // 線の終わりに描くものは、宛先の種類と判定で決まる。
            let ends: &[&str] = match (parsed.layout.lanes[*to].kind, verdict) {
                (_, Verdict::Lost) => &["tl-round"],
                (_, Verdict::Pending) => &["tl-envelope"],
                (LaneKind::Node, Verdict::Yes) => &["tl-head", "tl-round"],
                (LaneKind::Node, Verdict::No) => &["tl-head", "tl-round", "tl-slash"],
                (_, Verdict::Yes) => &["tl-head"],
                (_, Verdict::No) => &["tl-head", "tl-barrier"],
            };
            wanted.extend(["tl-halo", "tl-arrow"].iter().chain(ends).map(|part| (*step, *part)));
            // 遅れて届くものは、送った手にも、途中の線と封筒を描く。
            if sent < step {
                wanted.extend([(*sent, "tl-transit"), (*sent, "tl-envelope")]);
            }
        }

        // 図にある矢印の部品を、すべて集めて比べる。
        let names = "tl-halo tl-arrow tl-head tl-round tl-slash tl-barrier tl-transit tl-envelope";
        let mut found = Vec::new();
        for name in names.split(' ') {
            for node in parsed.of_class(name) {
                found.push((step_of(&node).unwrap(), name));
            }
        }
        assert_eq!(sorted(found), sorted(wanted), "{}", parsed.name);
    });
}

#[test]
fn every_arrow_has_a_halo_along_its_line() {
    each(|parsed| {
        // 縁取りは、矢印と同じ順に描かれる。
        for ((_, line), halo) in parsed.arrows().zip(parsed.of_class("tl-halo")) {
            assert_eq!(line.attribute("d"), halo.attribute("d"), "{}", parsed.name);
        }
    });
}

/// 手の組にある言葉を、同じ縦の線にそろうものどうし、上から順に空白でつないだもの。
fn joined_words(parsed: &Parsed<'_>, step: usize) -> Vec<String> {
    let mut columns: BTreeMap<i64, Vec<(i64, String)>> = BTreeMap::new();
    for node in parsed.of_step(step).filter(|node| node.has_tag_name("text")) {
        let it = words(&node);
        columns.entry(it.x).or_default().push((it.baseline, it.text));
    }
    let join = |mut column: Vec<(i64, String)>| {
        column.sort();
        column.into_iter().map(|(_, text)| text).collect::<Vec<_>>().join(" ")
    };
    columns.into_values().map(join).collect()
}

/// 手 `step` の言葉のどこかに、`wanted` が書いてあるか。
///
/// 空の `wanted` は、その手に言葉が 1 つでもあれば、書いてあるとみなす。
fn is_written(parsed: &Parsed<'_>, step: usize, wanted: &str) -> bool {
    let spaced = wanted.split_whitespace().collect::<Vec<_>>().join(" ");
    // 縦の図だけは、幅が足りなければ語の途中でも折る。
    let is_in = |column: &String| match parsed.form {
        Form::Horizontal => column.contains(&spaced),
        Form::Vertical => column.replace(' ', "").contains(&spaced.replace(' ', "")),
    };
    joined_words(parsed, step).iter().any(is_in)
}

#[test]
fn every_label_of_a_span_is_told_in_the_step_where_it_begins() {
    each(|parsed| {
        let Parsed { name, layout, .. } = parsed;
        // 帯には、区間の言葉ではなくレーンの名前を書く。
        for span in layout.spans.iter().filter(|span| span.shape != Shape::Band) {
            assert!(
                is_written(parsed, span.from, &span.label),
                "{name}: 手 {} の {span:?}",
                span.from
            );
        }
    });
}

#[test]
fn every_point_is_told_in_its_step_with_its_sign() {
    each(|parsed| {
        let Parsed { name, layout, .. } = parsed;
        // 判定のない印では、その部分が空になり、求める言葉が減る。
        for PlacedMark { step, label, verdict, .. } in &layout.placed_marks {
            let sign = verdict.map(Verdict::sign).unwrap_or_default();
            assert!(is_written(parsed, *step, &format!("{label} {sign}")), "{name}: {label}");
        }
    });
}

#[test]
fn every_label_of_a_flight_is_told_in_the_step_where_it_arrives() {
    each(|parsed| {
        let Parsed { name, layout, .. } = parsed;
        // 拒否された矢印には、宛先がノードでなく、言葉が式でなければ、記号がつく。
        for PlacedArrow { step, to, label, verdict, .. } in &layout.placed_arrows {
            let is_signed = *verdict == Verdict::No && layout.lanes[*to].kind != LaneKind::Node;
            let is_worded = !label.starts_with(|it: char| it.is_ascii_digit());
            let wanted =
                if is_signed && is_worded { format!("⊘ {label}") } else { label.clone() };
            assert!(is_written(parsed, *step, &wanted), "{name}: 手 {step} の {wanted}");
        }
    });
}

#[test]
fn every_band_is_named_in_the_step_where_it_begins() {
    each(|parsed| {
        // 折った名前はつなぐ。帯ごとに 1 つずつ除くと、何も残らない。
        let mut written: BTreeMap<Option<usize>, String> = BTreeMap::new();
        for node in parsed.of_class("tl-band-name") {
            *written.entry(step_of(&node)).or_default() += node.text().unwrap_or_default();
        }
        for span in parsed.layout.spans.iter().filter(|span| span.shape == Shape::Band) {
            let lane = &parsed.layout.lanes[span.lane];
            let here = written.entry(Some(span.from)).or_default();
            // 縦の図では、折っても収まらなければ、短い名前を書く。
            let mut rest = here.strip_prefix(&lane.name);
            if rest.is_none() && parsed.form == Form::Vertical {
                rest = here.strip_prefix(lane.brief());
            }
            *here = rest.unwrap_or_else(|| panic!("{}: {span:?}", parsed.name)).to_owned();
        }
        assert!(written.values().all(String::is_empty), "{}: {written:?}", parsed.name);
    });
}

#[test]
fn no_verdict_is_written_as_good_or_bad() {
    each(|parsed| {
        for words in parsed.texts() {
            assert!(!words.text.contains(['✓', '✗', '×']), "{}: {}", parsed.name, words.text);
        }
    });
}

#[test]
fn every_lane_but_a_band_is_named_and_so_are_the_rulers() {
    each(|parsed| {
        let shown = parsed.layout.lanes.iter().filter(|lane| lane.kind != LaneKind::Band);
        let lanes = shown.map(|lane| match parsed.form {
            Form::Horizontal => lane.name.as_str(),
            Form::Vertical => lane.brief(),
        });
        // 手の番号と時刻の見出しが、レーンの名前より先に並ぶ。単位がなければ、時刻の見出しはない。
        let rulers =
            ["手", parsed.timeline.unit.word()].into_iter().filter(|name| !name.is_empty());
        let wanted: Vec<&str> = rulers.chain(lanes).collect();
        let group = parsed.root().children().find(|node| is(node, "tl-names")).unwrap();
        let names = group.children().filter(|node| node.has_tag_name("text"));
        let names: Vec<&str> = names.filter_map(|node| node.text()).collect();
        assert_eq!(names, wanted, "{}", parsed.name);
    });
}

#[test]
fn every_step_has_its_number_and_the_time_where_time_advances() {
    each(|parsed| {
        let times = &parsed.layout.times;
        for step in 1..times.len() {
            assert!(is_written(parsed, step, &step.to_string()), "{}: 手 {step}", parsed.name);

            // 時刻は、単位のある図の、手 1 と時刻の進んだ手にだけ書く。
            let class = match parsed.form {
                Form::Horizontal => "tl-time",
                Form::Vertical => "tl-when",
            };
            let written = parsed.of_step_and_class(step, class);
            let written: Vec<&str> = written.iter().filter_map(|node| node.text()).collect();
            let time = times[step].to_string();
            let advances = step == 1 || times[step] != times[step - 1];
            let is_timed = !parsed.timeline.unit.word().is_empty();
            let wanted = if advances && is_timed { vec![time.as_str()] } else { vec![] };
            assert_eq!(written, wanted, "{}: 手 {step}", parsed.name);

            // 時刻の進まない手には、時刻の代わりにかぎの線がある。
            let brackets = parsed.of_step_and_class(step, "tl-instant").len();
            assert_eq!(brackets, usize::from(!advances && is_timed), "{}: 手 {step}", parsed.name);
        }
    });
}

#[test]
fn a_timeline_without_steps_is_drawn_too() {
    for form in Form::BOTH {
        with(&nothing(), form, |parsed| {
            let values = parsed.of_class("tl-value");
            assert!(values.iter().any(|value| value.text() == Some("(空) 最大0")));
            assert_eq!(parsed.of_class("tl-step").len(), 0);
        });
    }
}
