//! エンジンの実行([`Trace`])を、本の時系列の図にする。
//!
//! 章の図も、パズルの図も、読者が `cargo accident` で描く図も、ここを通る。
//! 持ち主、在庫、害は、判定と同じモニターから読む。
//! `track` は読者のプロジェクトにコピーされ、依存を持てないので、描く側はこのクレートに分けてある。

mod draft;
mod exchanges;
mod live;
mod marks;
mod mistakes;
mod view;

pub use chart::Timeline;
pub use draft::{LATEST_TOKEN, LOCK, MACHINE, STOCK};
pub use live::draw_live;
pub use view::{Tokens, View};

use draft::Draft;
use track::Verb;
use track::engine::{Event, Finding, Harm, Trace};
use track::judge::Step;
use view::is_fault;

/// `trace` を、`view` の見せ方で描く。
pub fn draw(trace: &Trace, view: View) -> Timeline {
    draw_first(trace.events.len(), trace, view)
}

/// `step` の事故の実行を描く。
pub fn draw_accident(trace: &Trace, step: &Step) -> Timeline {
    draw_finished(trace, View::of(step))
}

/// 最後まで進めた実行を、結末の決まるところまで描く。そのあとの後始末は、結末を変えない。
pub fn draw_finished(trace: &Trace, view: View) -> Timeline {
    if view.shows_cleanup {
        return draw(trace, view);
    }
    // 結末を決めるのは、図に見せる最後の種類の呼び出しである。
    // ロックだけの図では `verbs` が空なので、どの呼び出しでもよい。
    let is_decisive = |event: &Event| {
        event.exchange().is_some() && view.verbs.last().is_none_or(|verb| event.is_call(*verb))
    };
    let mut last = trace.events.iter().rposition(is_decisive);

    // 検品が重なったなら、結末はそこで決まる。
    for (index, finding) in trace.findings() {
        if view.shows(Verb::Inspect) && matches!(finding, Finding::Harm(Harm::Overlap { .. })) {
            last = last.map(|last| last.min(index));
        }
    }

    // そのあとの故障は、後始末ではない。
    let last = last.map(|last| trace.events.iter().rposition(is_fault).unwrap_or(0).max(last));

    // 結末を決める呼び出しがなければ、終わりまで描く。
    draw_first(last.map_or(trace.events.len(), |last| last + 1), trace, view)
}

/// 初めの `count` 個の出来事を描く。結末は、実行の全体から求める。
fn draw_first(count: usize, trace: &Trace, view: View) -> Timeline {
    marks::conclude(draft_first(count, trace, view), trace)
}

/// 初めの `count` 個の出来事が、[`draw`] の図の何手目までに当たるか。
pub fn steps_of_first(count: usize, trace: &Trace, view: View) -> usize {
    draft_first(count, trace, view).pen.number() - 1
}

fn draft_first(count: usize, trace: &Trace, view: View) -> Draft {
    let events = &trace.events[..count];
    let mut draft = Draft::new(trace, events, view);
    for (index, event) in events.iter().enumerate() {
        draft.add(event, events.get(index + 1));
    }
    draft
}
