//! 害と保護の規則。起きた手にだけ印があり、失われた値には取り消し線が引かれること。

use chart::{Effect, Impact, Lane, LaneKind, State, Timeline, Verdict};
use roxmltree::Node;

use crate::element::{extent, is, is_within, pieces, step_of};
use crate::examples::{Builder, overwritten, protected, takeover};
use crate::parsed::{Form, Parsed, each, no_faults, with};

#[test]
fn only_a_step_with_an_effect_has_its_colour_and_it_has_its_sign_and_its_word() {
    each(|parsed| {
        for step in 0..parsed.layout.end() {
            assert_badges(parsed, step, Impact::Harm, "tl-cross");
            assert_badges(parsed, step, Impact::Protection, "tl-shield");
        }
    });
}

/// 手 `step` の `impact` の印が、どれも色と、クラス `sign` の記号と、言葉を持つことを確かめる。
fn assert_badges(parsed: &Parsed<'_>, step: usize, impact: Impact, sign: &str) {
    let badges = parsed.layout.badges.iter().filter(|it| it.step == step && it.impact == impact);
    let mut wanted: Vec<String> = badges.map(|badge| badge.label.replace(' ', "")).collect();

    // 色のついた組から、言葉と記号を読み取る。
    let coloured: Vec<_> =
        parsed.of_step(step).filter(|it| is_within(it, impact.class())).collect();
    // 縦の図は言葉を折ることがあるので、印ごとにつなぎ、空白を除いて比べる。
    let plates = coloured.iter().filter(|it| is(it, "tl-badge") && it.has_tag_name("rect"));
    let mut written: Vec<String> = plates.map(|plate| words_of(plate).replace(' ', "")).collect();
    let signs = coloured.iter().filter(|node| is(node, sign)).count();

    assert_eq!(signs, written.len(), "{}: 手 {step}", parsed.name);
    assert_eq!(coloured.is_empty(), wanted.is_empty(), "{}: 手 {step}", parsed.name);
    // 縦の図は、同じ言葉を 1 つにまとめる。
    wanted.dedup();
    written.dedup();
    assert_eq!(written, wanted, "{}: 手 {step}", parsed.name);
}

/// 印の下地 `plate` の組にある言葉を、つないだもの。
fn words_of(plate: &Node<'_, '_>) -> String {
    plate.next_siblings().filter(|it| is(it, "tl-badge-word")).filter_map(|it| it.text()).collect()
}

#[test]
fn a_badge_holds_its_own_word_and_covers_no_other() {
    no_faults(&Form::BOTH, |parsed, faults| {
        let texts = parsed.texts();
        for badge in parsed.of_class("tl-badge").iter().filter(|node| node.has_tag_name("rect")) {
            let area = extent(badge);
            let met: Vec<_> = texts.iter().filter(|words| words.area.meets(area)).collect();
            // 印にかかる言葉は、その中に収まった、印自身の言葉だけである。
            let written: String = met.iter().map(|it| it.text.as_str()).collect();
            if written != words_of(badge) || !met.iter().all(|own| area.holds(own.area)) {
                faults.push(format!("{:?}", met.iter().map(|it| &it.text).collect::<Vec<_>>()));
            }
        }
    });
}

#[test]
fn the_line_from_a_lost_value_to_its_badge_crosses_no_words() {
    no_faults(&Form::BOTH, |parsed, faults| {
        let texts = parsed.texts();
        for line in parsed.of_class("tl-cause") {
            let others = texts.iter().filter(|it| !it.is("tl-badge-word"));
            let segments = pieces(&line);
            let crossed = others.filter(|it| segments.iter().any(|piece| piece.meets(it.area)));
            faults.extend(crossed.map(|words| words.text.clone()));
        }
    });
}

/// 取り消し線のかかっている言葉。`step` で引いた線だけを見る。
fn struck(parsed: &Parsed<'_>, step: usize) -> Vec<String> {
    let strikes: Vec<_> = parsed.of_step_and_class(step, "tl-strike").iter().map(extent).collect();
    let is_struck = |area| strikes.iter().any(|strike| strike.meets(area));
    parsed.texts().iter().filter(|it| is_struck(it.area)).map(|it| it.text.clone()).collect()
}

#[test]
fn every_lost_value_is_struck_from_the_step_that_loses_it() {
    each(|parsed| {
        for badge in &parsed.layout.badges {
            let Some(span) = &badge.erased else { continue };
            // 縦の図は、値を折ることがある。
            let struck = struck(parsed, badge.step).concat().replace(' ', "");
            assert!(struck.contains(&span.label.replace(' ', "")), "{}: {struck}", parsed.name);
        }
    });
}

#[test]
fn no_other_value_is_struck_and_an_arrow_points_at_the_lost_one() {
    for form in Form::BOTH {
        with(&overwritten(), form, |parsed| {
            // 手 6 の書き込みが、手 5 で書かれた値を消す。
            assert_eq!(parsed.of_class("tl-strike"), parsed.of_step_and_class(6, "tl-strike"));
            assert_eq!(struck(parsed, 6), ["B1 最大2"]);
            let causes = parsed.of_class("tl-cause");
            assert_eq!(causes.iter().map(step_of).collect::<Vec<_>>(), [Some(6)]);
        });
    }
}

#[test]
fn the_arrow_that_does_the_harm_and_the_barrier_that_prevents_it_take_the_colour() {
    // `impact` の色のついた、クラス `class` の要素がある手。
    let coloured = |timeline: &Timeline, form, class: &str, impact: Impact| {
        with(timeline, form, |parsed| {
            let found = parsed.of_class(class).into_iter().filter(|it| is(it, impact.class()));
            found.filter_map(|node| step_of(&node)).collect::<Vec<_>>()
        })
    };
    for form in Form::BOTH {
        // 害は手 6 の受理で、保護は手 7 の拒否で起きる。`takeover` の拒否には、保護の印がない。
        assert_eq!(coloured(&overwritten(), form, "tl-arrow", Impact::Harm), [6]);
        assert_eq!(coloured(&protected(), form, "tl-barrier", Impact::Protection), [7]);
        assert!(coloured(&takeover(), form, "tl-barrier", Impact::Protection).is_empty());
    }
}

#[test]
fn a_frame_with_both_effects_tells_the_harm() {
    let mut timeline = protected();
    // 保護のある手 7 に、害を足す。
    timeline.steps[7].effects.extend(["A", "B"].map(|lane| Effect::harm(lane, "二重の実行")));
    let frame = timeline.frames().remove(7);
    assert_eq!((frame.effect.as_str(), frame.impact), ("二重の実行", Some(Impact::Harm)));
}

#[test]
fn a_protection_outweighs_a_harm_only_if_the_harm_is_containable() {
    let impact = |harm| {
        let mut timeline = protected();
        // 手 7 の保護より前に、害を置く。
        timeline.steps[1].effects.push(harm);
        timeline.impact()
    };
    let harm = Effect::harm("A", "持ち主が 2 人");
    assert_eq!(impact(harm.clone()), Some(Impact::Harm));
    assert_eq!(impact(harm.containable()), Some(Impact::Protection));
}

#[test]
fn a_badge_stands_just_right_of_an_arrow_that_passes_under_its_lane() {
    let lanes = vec![Lane::new("A", LaneKind::Actor), Lane::new("行", LaneKind::Store)];
    let timeline = Builder::new("矢印の通る印", lanes)
        .step(1, "A が書いた。")
        .arrow("A", "行", Verdict::Yes, "")
        .effect(Effect::harm("A", "二重の実行"))
        .done();
    with(&timeline, Form::Horizontal, |parsed| {
        let badge = parsed.of_class("tl-badge").into_iter().find(|it| it.has_tag_name("rect"));
        let apart = extent(&badge.unwrap()).left - extent(&parsed.of_class("tl-arrow")[0]).right;
        // 線に触れず、言葉どうしの間よりも離れない。
        assert!((1..=10).contains(&apart), "{apart}");
    });
}

/// 箱ではなく、棒に書いた値が失われる。手 1 で書いた値を、手 2 が消す。
fn lost_bar(kind: LaneKind) -> Timeline {
    Builder::new("棒の値が消える", vec![Lane::new("N1", kind)])
        .step(1, "A が取得した。")
        .state("N1", State::solid("A のキー"))
        .step(2, "キーが消えた。")
        .state("N1", State::default())
        .effect(Effect::harm("N1", "キーの消失").erasing(1))
        .done()
}

#[test]
fn the_line_from_a_badge_points_at_the_middle_of_the_words_of_a_lost_bar() {
    with(&lost_bar(LaneKind::Service), Form::Horizontal, |parsed| {
        let lost = parsed.area_of("A のキー");
        let head = extent(&parsed.of_class("tl-cause-head")[0]);
        assert_eq!(head.middle().0, lost.middle().0);
    });
}

#[test]
fn the_frame_of_a_lost_bar_lies_on_its_outline() {
    for (kind, bar) in [(LaneKind::Service, "tl-holds"), (LaneKind::Node, "tl-node")] {
        for form in Form::BOTH {
            with(&lost_bar(kind), form, |parsed| {
                let area = |class| extent(&parsed.of_class(class)[0]);
                assert_eq!(area("tl-erased"), area(bar), "{}: {kind:?}", parsed.name);
            });
        }
    }
}
