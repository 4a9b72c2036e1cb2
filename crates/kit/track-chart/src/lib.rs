//! エンジンの実行([`Story`])を、本の時系列の図にする。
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
pub use live::draw_live;
pub use view::{Tokens, View};

use draft::Sketch;
use track::Verb;
use track::engine::{Event, Finding, Harm, Story};
use track::judge::Step;
use view::is_fault;

/// `story` を、`view` の見せ方で描く。
pub fn draw(story: &Story, view: View) -> Timeline {
    draw_first(story.events.len(), story, view)
}

/// `step` の事故の実行を描く。
pub fn draw_accident(story: &Story, step: &Step) -> Timeline {
    draw_finished(story, View::of(step))
}

/// 最後まで進めた実行を、結末の決まるところまで描く。そのあとの後始末は、結末を変えない。
pub fn draw_finished(story: &Story, view: View) -> Timeline {
    if view.shows_cleanup {
        return draw(story, view);
    }
    // 結末を決めるのは、図に見せる最後の種類の呼び出しである。
    // ロックだけの図では `verbs` が空なので、どの呼び出しでもよい。
    let is_decisive = |event: &Event| {
        event.exchange().is_some() && view.verbs.last().is_none_or(|verb| event.is_call(*verb))
    };
    let mut last = story.events.iter().rposition(is_decisive);

    // 検品が重なったなら、結末はそこで決まる。
    for (index, finding) in story.findings() {
        if view.shows(Verb::Inspect) && matches!(finding, Finding::Harm(Harm::Overlap { .. })) {
            last = last.map(|last| last.min(index));
        }
    }

    // そのあとの故障は、後始末ではない。
    let last = last.map(|last| story.events.iter().rposition(is_fault).unwrap_or(0).max(last));

    // 結末を決める呼び出しがなければ、終わりまで描く。
    draw_first(last.map_or(story.events.len(), |last| last + 1), story, view)
}

/// 初めの `count` 個の出来事を描く。結末は、実行の全体から求める。
fn draw_first(count: usize, story: &Story, view: View) -> Timeline {
    let events = &story.events[..count];
    let mut sketch = Sketch::new(story, events, view);
    for (index, event) in events.iter().enumerate() {
        sketch.add(event, events.get(index + 1));
    }
    marks::conclude(sketch, story)
}
