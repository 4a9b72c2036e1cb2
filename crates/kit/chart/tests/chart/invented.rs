//! その場でこしらえた系。描く側に何も足さずに、どの形でも描けること。

use chart::{Lane, LaneKind, State, Stop, TimeUnit, Timeline, TimelineStep, Verdict};

use crate::examples::{Builder, still};

/// 厨房。注文を受け、火口を取り合い、皿を運ぶ。
pub(crate) fn kitchen() -> Timeline {
    let lanes = vec![
        Lane::new("火口が足りない", LaneKind::Band).short("不足"),
        Lane::new("給仕", LaneKind::Actor).tone(1),
        Lane::new("料理長", LaneKind::Actor).tone(5),
        Lane::new("伝票", LaneKind::Service),
        Lane::new("左", LaneKind::Node),
        Lane::new("右", LaneKind::Node),
        Lane::new("棚", LaneKind::Store),
    ];
    Builder::new("昼の厨房", lanes)
        .state("伝票", State::idle("(なし)"))
        .state("棚", State::idle("(空)"))
        .fact("待ち客", "2")
        .step(720, "給仕が二皿の注文を伝えた。")
        .mark("給仕", "注文")
        .arrow("給仕", "伝票", Verdict::Yes, "二皿")
        .state("伝票", State::solid("二皿").by("給仕"))
        .step(721, "料理長が左の火口で焼き始めた。")
        .judged("料理長", "焼く", Verdict::Yes)
        .arrow("料理長", "左", Verdict::Yes, "")
        .state("料理長", State::solid(""))
        .state("左", State::solid("肉").by("料理長"))
        .state("火口が足りない", State::solid(""))
        .step(724, "右の火口は点かない。")
        .judged("料理長", "焼く", Verdict::No)
        .arrow("料理長", "右", Verdict::No, "湿り")
        .state("右", State::idle("").stopped(Some(Stop::Dead)))
        .state("料理長", still(State::hollow("")).stopped(Some(Stop::Paused)))
        .step(730, "一皿を棚に置いた。")
        .mark("左", "空く")
        .state("左", State::idle(""))
        .state("料理長", still(State::solid("")))
        .late("左", "棚", 2, Verdict::Yes, "肉")
        .state("棚", State::idle("肉"))
        .state("火口が足りない", State::idle(""))
        .step(731, "給仕が一皿を運んだ。")
        .mark("給仕", "運ぶ")
        .arrow("給仕", "棚", Verdict::Yes, "")
        .state("棚", State::idle("(空)"))
        .state("伝票", State::solid("一皿").by("給仕").continued("残り一皿"))
        .fact("待ち客", "1")
        .done()
}

#[test]
fn a_crossing_needs_neither_actors_nor_arrows() {
    let lights = ["北", "東"].map(|name| Lane::new(name, LaneKind::Node).tone(4)).to_vec();
    let mut timeline = Timeline::new("信号", TimeUnit::Seconds, lights);
    for (time, (go, stop)) in [(0, ("北", "東")), (30, ("東", "北"))] {
        let mut step = TimelineStep::at(time, "替わった。");
        step.change(go, State::solid("青"));
        step.change(stop, State::hollow("赤"));
        timeline.steps.push(step);
    }
    timeline.check().unwrap();
    insta::assert_snapshot!(timeline.text(), @"
    手  秒  北  東  出来事
    0   0
    1   0   青  赤  替わった。
    2   30  赤  青  替わった。
    ");
    for svg in [timeline.horizontal(), timeline.vertical()] {
        assert_eq!(svg.matches(">青</text>").count(), 2);
        assert_eq!(svg.matches(">赤</text>").count(), 2);
    }
}
