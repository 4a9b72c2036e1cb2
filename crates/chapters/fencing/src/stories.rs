//! この章の筋書き。前の章と同じ筋書きを、プログラムだけ替えて実行する。

use double_acquisition::{delayed_write, gc_pause, paused_write};
use golden::{Chapter, TimelineSource};
use track::Verb;
use track::engine::Lane::A;
use track::engine::Run;
use track_chart::{Timeline, Tokens, View, draw};

use crate::PROGRAM;

/// この章の図。
#[must_use]
pub fn chapter() -> Chapter {
    let timelines = vec![
        TimelineSource::model("gc_pause_unfenced", unfenced),
        TimelineSource::model("gc_pause", || {
            with_retry(paused_write(&PROGRAM), "フェンシング有: 古い書き込みは拒否される")
        }),
        TimelineSource::model("delayed_packet", || {
            with_retry(delayed_write(&PROGRAM), "書き込みだけが遅れても、拒否される")
        }),
    ];
    Chapter { name: "fencing", timelines, ..Chapter::default() }
}

/// 前の章のプログラムでの実行。誰もトークンを使わないので、描かない。
fn unfenced() -> Timeline {
    let story = gc_pause(&double_acquisition::PROGRAM, "フェンシング無: 古い書き込みも受理される");
    draw(&story, View { tokens: Tokens::Hidden, ..View::PLAIN })
}

/// 書き込みを拒否された A が、やり直して書くところまで進めて描く。
fn with_retry(mut run: Run, title: &str) -> Timeline {
    run.until_after(A, Verb::Write);
    draw(&run.story(title), View::PLAIN)
}
