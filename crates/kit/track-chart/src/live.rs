//! 読者が動かしている途中の実行の図。

use chart::{Arrow, Timeline, Verdict};
use track::Ms;
use track::engine::Trace;

use crate::draft::{Draft, Held};
use crate::exchanges::destination;
use crate::marks::conclude;
use crate::view::View;

/// 読者の 1 手を、図の 1 手にする。`turns` は、それぞれの手を終えたときの、出来事の数と時刻である。
///
/// 滞っているものは未着の矢印で描き、害も保護もないうちは、結末を述べない。
pub fn draw_live(trace: &Trace, turns: &[(usize, Ms)], view: View) -> Timeline {
    let mut draft = Draft::new(trace, &[], view);
    let mut drawn = 0;
    for &(count, now) in turns {
        for event in &trace.events[drawn..count] {
            draft.add(event, None);
        }
        drawn = count;
        draft.pass_time(now);
        // 描くことのなかった手も、時刻を述べて 1 手にする。
        if !draft.pen.has_words() {
            draft.pen.say(&format!("{}になった。", draft.when(now)));
        }
        draft.close_step(now);
    }
    // `conclude` が `draft` を消費するので、滞っている呼び出しは先に取り出す。
    let held = std::mem::take(&mut draft.held);
    let mut timeline = conclude(draft, trace);
    for Held { client, call, sent } in held {
        let from = client.label().to_owned();
        let to = destination(call).to_owned();
        let arrow = Arrow { from, to, sent, verdict: Verdict::Pending, label: String::new() };
        timeline.steps[sent].arrows.push(arrow);
    }
    if timeline.impact().is_none() {
        timeline.outcome.clear();
    }
    timeline
}
