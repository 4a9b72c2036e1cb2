//! 停止の長さとリース期間。二重取得の章のワーカーを動かし、A を検品の最中に止める。

use chart::Impact;
use snapshot_format::Provenance;
use track::Verb;
use track::engine::Client::{A, B};
use track::engine::{Move, Run, Setup, seconds};
use track_chart::{Tokens, View, draw};

use super::picture::Axes;
use super::picture::Side::{Above, Below};
use super::{ONE, Slider, SliderResult, class, seconds_knob};

/// この図の時刻は、秒で数える。
const FRAME: Axes = Axes {
    end: 70,
    interval: 10,
    per_second: 1,
    marks: &[
        ("A", "停止", Above),
        ("A", "書込", Below),
        ("B", "書込", Below),
        ("ロック", "失効", Below),
    ],
};

/// リース期間と停止の長さをつまみにした図。
pub(super) fn slider() -> Slider {
    Slider {
        id: "pause",
        provenance: Provenance::Model,
        caption: "A は在庫を読んだ直後に止まり(縞)、再開したら書いて解放する。\
                  B はロックが空くとすぐに取得し、2 秒の検品のあとで書く。"
            .to_owned(),
        knobs: [seconds_knob("リース期間", 5..=40, 10), seconds_knob("停止の長さ", 2..=60, 30)],
        slide_at,
    }
}

/// リース期間と停止の長さを、ミリ秒で受け取って実行し、図にする。
fn slide_at([ttl, pause]: [u64; 2]) -> SliderResult {
    let setup = Setup { skips_polls: true, ..Setup::leasing(ttl) };
    let mut run = Run::new(&double_acquisition::PROGRAM, setup, &[]);

    // A は時刻 0 に、検品を始めたところで止まる。そのため、`pause` は再開の時刻でもある。
    run.start_with(A, Setup::STORY.order(A));
    run.until_after(A, Verb::Inspect);
    run.play(Move::Pause(A));
    run.start_with(B, Setup::STORY.order(B));
    run.until(pause);
    // 同じ時刻なら、B が先に動く。
    while let Some(next @ Move::Call(B, _)) = run.world().next_move() {
        run.play(next);
    }

    // A が解放すると分からなくなるので、失効したかどうかは再開の前に調べる。
    let has_expired = run.world().monitor().lease(pause).is_none_or(|lease| lease.client != A);
    run.play(Move::Resume(A));
    run.settle();

    let view = View { tokens: Tokens::Hidden, shows_refusals: true, ..View::STOCK };
    let timeline = draw(&run.trace("リース期間と停止の長さ"), view);
    let is_harmful = timeline.impact() == Some(Impact::Harm);
    let outcome = if is_harmful {
        format!("消失: {}", timeline.outcome)
    } else {
        format!("無事: A が期限の前に書き終えてから B が書き、{}", timeline.outcome)
    };
    // A のリースが失効しなかったときは、来なかった期限を、秒に直して描く。
    let missed = if has_expired { None } else { Some(ttl / ONE) };
    SliderResult {
        svg: FRAME.draw(&timeline, missed),
        words: FRAME.words(&timeline),
        class: class(is_harmful),
        outcome,
        note: format!("A がクラッシュしていたら、B は {} 秒待たされる。", seconds(ttl)),
    }
}
