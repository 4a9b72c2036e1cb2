//! 時間の長さの規則。比例した図は長さを偽らず、どの図でも長い間には印がつくこと。

use chart::Timeline;
use roxmltree::Node;

use crate::element::{extent, is, is_within, path, words};
use crate::examples::measured;
use crate::parsed::{Form, Parsed, each, with};

/// 比例した図の、目盛りの数字はこの高さより上に、手の番号は下にある。
const RULER: i64 = 20;

/// 比例した図の中の、クラス `class` の要素。
fn in_scale<'p, 'd>(parsed: &'p Parsed<'d>, class: &str) -> Vec<Node<'p, 'd>> {
    parsed.elements().filter(|node| is_within(node, "tl-scale") && is(node, class)).collect()
}

#[test]
fn every_step_and_every_tick_stands_in_proportion_to_its_time() {
    each(|parsed| {
        // 比例した図のないものは、手を並べた図が上の端から始まる。
        if parsed.top() == 0 {
            return;
        }

        // 先頭の線は時間の軸で、その左の端が手 0 に当たる。残りは、手 1 からの線である。
        let links: Vec<i64> = in_scale(parsed, "tl-link").iter().map(|it| path(it)[0].0).collect();
        let times: Vec<i64> = parsed.layout.times.iter().map(|time| *time as i64).collect();
        assert_eq!(links.len(), times.len(), "{}", parsed.name);
        let width = links[links.len() - 1] - links[0];
        let duration = times[times.len() - 1] - times[0];

        // 目盛りの、横の位置と時刻。
        let ticks: Vec<(i64, i64)> = in_scale(parsed, "tl-clock")
            .iter()
            .map(words)
            .filter(|it| it.baseline < RULER)
            .map(|it| (it.x, it.text.parse().unwrap()))
            .collect();
        // 長さを読み取れるだけの、目盛りと幅がある。
        assert!(ticks.len() >= 2 && width >= 200, "{}: {ticks:?}", parsed.name);

        // 手の線も目盛りも、左の端からの距離が、経過した時間に比例する。
        for (x, time) in links.iter().copied().zip(times.iter().copied()).chain(ticks) {
            assert_eq!(x - links[0], (time - times[0]) * width / duration, "{}", parsed.name);
        }
    });
}

#[test]
fn a_bar_three_times_as_long_is_drawn_three_times_as_long() {
    for form in Form::BOTH {
        with(&measured(), form, |parsed| {
            // 棒は A、B の順に並ぶ。A の棒は時刻 0 から始まる。
            let bars: Vec<_> = in_scale(parsed, "tl-holds").iter().map(extent).collect();
            let waited = bars[1].left - bars[0].left;
            let held = bars[1].right - bars[1].left;
            // B の取得までの 3304 ミリ秒と、B の保持の 1096 ミリ秒は、ほぼ 3 対 1 である。
            // 比の端数と座標の丸めの分だけ、ずれを許す。
            assert!((waited - held * 3).abs() <= 6, "{waited} {held}");
            assert_eq!(in_scale(parsed, "tl-name")[0].text(), Some("ミリ秒"));
        });
    }
}

#[test]
fn steps_too_near_to_be_numbered_apart_are_numbered_together() {
    with(&measured(), Form::Vertical, |parsed| {
        let numbers = in_scale(parsed, "tl-clock").into_iter().map(|node| words(&node));
        let numbers: Vec<_> = numbers.filter(|it| it.baseline > RULER).map(|it| it.text).collect();
        assert_eq!(numbers, ["1–2", "3", "4"]);
    });
}

#[test]
fn there_is_no_scale_unless_it_is_asked_for_and_time_passes() {
    let mut instant = measured();
    for step in &mut instant.steps {
        step.time = 7;
    }
    for timeline in [instant, Timeline { to_scale: false, ..measured() }] {
        assert!(Form::BOTH.iter().all(|form| !form.draw(&timeline).contains("tl-scale")));
    }
}

#[test]
fn the_largest_times_are_drawn_too() {
    let mut timeline = measured();
    // 手 4 は最後の手である。
    timeline.steps[4].time = u64::MAX;
    assert!(Form::BOTH.iter().all(|form| form.draw(&timeline).contains("tl-scale")));
}
