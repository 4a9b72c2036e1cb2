//! この章に載せたコードを判定にかけ、マージンの式を実行で確かめる。

use clocks::Case;
use clocks::variants::{MARGIN_STEP, WITH_MARGIN};
use track::engine::Lane::{A, B};
use track::engine::{Delivery, Harm, Move, Run, Setup};
use track::{Ms, Order, Verb};
use track_chart::{View, draw};

#[test]
fn the_printed_code_passes_every_step_up_to_8() {
    track::judge::assert_passes(&clocks::PROGRAM, 8);
}

/// ワーカーの時計は 25% 遅く、サーバーの時計は 25% 速い。
/// A は 0.1 秒の箱を期限まで検品し続け、B は空くのを待つ。
fn harm_at_worst_drift(margin: Ms) -> Option<Harm> {
    let setup = Setup { worker_clock: 75, lock_clock: 125, ..Setup::STORY };
    let mut run = Run::new(&WITH_MARGIN[(margin / MARGIN_STEP) as usize], setup, &[]);
    run.start_with(A, Order { inspection: 100, ..setup.order(A) });
    run.until(1_000);
    run.start_with(B, Order { inspection: 100, ..setup.order(B) });
    run.settle();
    run.story("").harm(View::MACHINE.properties).map(|(_, harm)| harm)
}

#[test]
fn the_derived_margin_is_enough_and_a_step_less_is_not() {
    let margin = Case::PAGE.margin() * 1_000;
    assert_eq!(harm_at_worst_drift(margin), None);
    let overlap = Harm::Overlap { first: A, second: B, is_overrun: true };
    assert_eq!(harm_at_worst_drift(margin - MARGIN_STEP), Some(overlap));
}

#[test]
fn a_double_acquisition_is_drawn_until_the_late_refusal_is_heard() {
    let mut run = Run::new(&clocks::PROGRAM, Setup::STORY, &[]);
    run.start(A);
    run.until_before(A, Verb::Write);
    run.play(Move::Pause(A));
    run.start(B);
    run.until_after(B, Verb::Inspect);
    run.play(Move::Resume(A));
    run.play(Move::Call(A, Delivery::ReplyLate(100)));
    run.settle();

    // 手の `facts` には、その手で変わったものだけが入る。
    let steps = draw(&run.story(""), View::STOCK).steps;
    let heard = steps.iter().find(|step| step.words.contains("遅れていた応答")).unwrap();
    assert_eq!(heard.facts.get("つもり").map(String::as_str), Some("B"));
}
