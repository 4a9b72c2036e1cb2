//! ドリフトとマージン。時計の章の最悪の組み合わせで、ワーカーの時計は遅く、サーバーの時計は速い。

use std::time::Duration;

use chart::{Impact, Timeline};
use clocks::Case;
use clocks::variants::{MARGIN_STEP, WITH_MARGIN};
use snapshot_format::Provenance;
use track::engine::Client::{A, B};
use track::engine::{Delivery, EventKind, Move, Run, Setup, seconds};
use track::{Ms, Order, Verb};
use track_chart::{LOCK, Tokens, View, draw};

use super::picture::Axes;
use super::picture::Side::{Above, Below};
use super::{Knob, ONE, Slider, SliderResult, class, seconds_knob};

/// 1 箱の検品にかかる時間。つまみのどの位置でも、丸めで結末が変わらない細かさにする。
const TICK: Ms = 50;
/// リース期間。単位は秒。
const LEASE: u64 = Case::PAGE.length;

/// この図の時刻は、ミリ秒で数える。
const FRAME: Axes = Axes {
    end: 15,
    interval: 5,
    per_second: ONE,
    marks: &[("A", "期限", Above), ("B", "取得", Below), ("ロック", "失効", Below)],
};

/// ドリフトとマージンをつまみにした図。ドリフトは、本文の例と同じ値から始める。
pub(super) fn slider() -> Slider {
    // つまみの値は 0.001%、つまり 10 ppm を 1 と数える。
    let start = u64::from(Case::PAGE.ppm()) / 10;
    Slider {
        id: "drift",
        provenance: Provenance::Model,
        caption: format!(
            "リースは {LEASE} 秒で、ドリフトの分だけ A の時計は遅く、サーバーの時計は速い。\
             A は {TICK} ミリ秒ごとに時計を見て、自分の期限が来たら検品をやめて解放する。\
             横軸は本当の時間である。"
        ),
        knobs: [
            Knob {
                name: "ドリフト".into(),
                unit: "%".into(),
                min: 0,
                max: 30 * ONE,
                step: ONE,
                start,
            },
            // マージンは 1 秒より細かく動かすので、間隔と初めの値(2.5 秒)は上書きする。
            Knob {
                step: MARGIN_STEP, start: 5 * ONE / 2, ..seconds_knob("マージン", 0..=6, 0)
            },
        ],
        slide_at,
    }
}

/// A が検品を続け、リースの期限に B が取得する実行と、本当の時間でのその期限。
/// `percent` はドリフトの百分率、`margin` はミリ秒である。
fn play(percent: u64, margin: u64) -> (Run<'static>, Ms) {
    let setup = Setup {
        worker_clock: 100 - percent,
        lock_clock: 100 + percent,
        ..Setup::leasing(LEASE * ONE)
    };
    // `WITH_MARGIN` は、マージンが `MARGIN_STEP` ミリ秒ずつ増える順に並ぶ。
    let mut run = Run::new(&WITH_MARGIN[(margin / MARGIN_STEP) as usize], setup, &[]);

    // A が取得し、リースの期限まで検品する。取得した直後なので、期限は必ずある。
    run.start_with(A, Order { inspection: TICK, ..setup.order(A) });
    run.until_after(A, Verb::Acquire);
    let expiry = run.world().monitor().expiry(A).unwrap_or_default();
    run.until(expiry);
    // 同じ時刻なら、A が先に動く。
    while run.world().can_call(A) {
        run.play(Move::Call(A, Delivery::Prompt));
    }

    // B の検品は、図の右端まで続く。
    run.start_with(B, Order { inspection: FRAME.end * ONE, ..setup.order(B) });
    run.until_after(B, Verb::Inspect);
    run.until_after(A, Verb::Release);
    (run, expiry)
}

/// ドリフトとマージンを、[`Knob`] の値で受け取って実行し、図にする。
fn slide_at([drift, margin]: [u64; 2]) -> SliderResult {
    let percent = drift / ONE;
    let (run, expiry) = play(percent, margin);
    // B は検品の途中なので、注文を終えているのは、解放した A だけである。
    // `play` が A の解放まで進めるので、その出来事は必ずある。
    let finish = run.events().iter().find(|event| event.what == EventKind::Finished);
    let stop = finish.map_or(0, |event| event.at);

    let view = View { tokens: Tokens::Hidden, in_millis: true, ..View::LOCK };
    let mut timeline = draw(&run.trace("ドリフトとマージン"), view);
    name_deadlines(&mut timeline, margin);
    let is_harmful = timeline.impact() == Some(Impact::Harm);
    let outcome = outcome(is_harmful, stop, expiry);
    let words = vec![
        format!("A は 0 秒に取得し、本当の時間で {} 秒に自分の期限を迎える。", seconds(stop)),
        format!("リースの期限は本当の時間で {} 秒で、そのとき B が取得する。", seconds(expiry)),
    ];
    // A が先に解放すると失効は起きないので、来なかった期限として描く。
    let missed = (stop < expiry).then_some(expiry);
    let svg = FRAME.draw(&timeline, missed);
    SliderResult { svg, words, class: class(is_harmful), outcome, note: formula(percent) }
}

/// A の解放とリースの失効を、それぞれの時計が数えた長さで呼び直す。`margin` はミリ秒である。
fn name_deadlines(timeline: &mut Timeline, margin: Ms) {
    let marks = timeline.steps.iter_mut().flat_map(|step| &mut step.marks);
    // ロックのレーンの印は失効だけで、A の最後の印は解放である。
    let (expiries, others): (Vec<_>, Vec<_>) = marks.partition(|mark| mark.lane == LOCK);
    for mark in expiries {
        mark.label = format!("失効: サーバーの時計で {LEASE} 秒");
    }
    if let Some(mark) = others.into_iter().rfind(|mark| mark.lane == A.label()) {
        mark.label = format!("期限: A の時計で {} 秒", seconds(LEASE * ONE - margin));
    }
}

/// 結末の行。`stop` は A が検品をやめた時刻、`expiry` はリースの期限である。
fn outcome(is_harmful: bool, stop: Ms, expiry: Ms) -> String {
    let gap = seconds(expiry.abs_diff(stop));
    if is_harmful {
        format!("重なる: A と B が {gap} 秒の間、同時に検品した")
    } else if stop == expiry {
        "重ならない: A は失効と同時にやめた".to_owned()
    } else {
        format!("重ならない: A は失効の {gap} 秒前にやめた")
    }
}

/// 章の式の値。足りない値を示さないように、10 ミリ秒に切り上げる。
fn formula(percent: u64) -> String {
    // 1% は 10,000 ppm、10 ミリ秒は 10,000,000 ナノ秒である。
    let ppm = percent as u32 * 10_000;
    let margin = clocks::margin(Duration::from_secs(LEASE), ppm);
    let millis = (margin.as_nanos() as u64).div_ceil(10_000_000) * 10;
    format!("ドリフトが {percent}% なら、式のマージンは {} 秒である。", seconds(millis))
}
