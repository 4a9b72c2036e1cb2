//! 1 手ずつ書くツールの規則。文のある手だけが残り、様子は変わったときだけ残ること。

use chart::{Lane, LaneKind, Pen, State};

/// 手 0 を書き終えたところ。
fn begun() -> Pen {
    let mut pen = Pen::new("題", vec![Lane::new("A", LaneKind::Actor)]);
    pen.end(0);
    pen
}

#[test]
fn the_sentences_of_a_step_are_joined_and_a_step_without_any_is_dropped() {
    let mut pen = begun();
    pen.end(1);
    pen.mark("A", "取得", "A が取得した。");
    pen.say("トークンは 1。");
    pen.end(2);
    let words: Vec<String> = pen.finish().steps.into_iter().map(|step| step.words).collect();
    assert_eq!(words, ["", "A が取得した。トークンは 1。"]);
}

#[test]
fn a_step_has_the_time_of_its_end_and_the_action_of_its_first_mark() {
    let mut pen = begun();
    pen.mark("A", "取得", "A が取得した。");
    pen.mark("A", "停止", "A が止まった。");
    pen.end(7);
    let step = pen.finish().steps.remove(1);
    assert_eq!((step.time, step.action.as_str()), (7, "取得"));
}

#[test]
fn only_a_bar_after_a_bar_with_the_same_words_continues_it() {
    let continues = |was: State, is: State| {
        let mut pen = begun();
        for (time, state) in [(1, was), (2, is)] {
            pen.set_state("A", state);
            pen.say("変わった。");
            pen.end(time);
        }
        pen.finish().steps[2].changes["A"].continues
    };
    assert!(continues(State::solid("#1"), State::hollow("#1")));
    assert!(!continues(State::solid("#1"), State::solid("#2")));
    assert!(!continues(State::solid("#1"), State::idle("#1")));
    assert!(!continues(State::idle("#1"), State::solid("#1")));
}
