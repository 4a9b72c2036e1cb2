//! この章の筋書き。リース期間は 10 秒である。

use golden::{Chapter, TimelineSource};
use track::Request::{Acquire, Renew};
use track::engine::Lane::{A, B};
use track::engine::{Move, Run, Setup};
use track_chart::{Timeline, Tokens, View, draw};

use crate::PROGRAM;

/// この章の図。
#[must_use]
pub fn chapter() -> Chapter {
    let timelines = vec![TimelineSource::model("heartbeat", heartbeat)];
    Chapter { name: "lease", timelines, ..Chapter::default() }
}

fn heartbeat() -> Timeline {
    let mut run = Run::new(&PROGRAM, Setup::STORY, &[]);
    run.send(A, Acquire { name: A.name() });
    for at in [6_000, 12_000] {
        run.until(at);
        run.send(A, Renew { name: A.name(), token: 1 });
    }
    run.until(15_000);
    run.play(Move::Crash(A, None));
    run.until(22_000);
    run.send(B, Acquire { name: B.name() });
    // トークンは、この図のあとで説明する。
    let view = View { tokens: Tokens::Hidden, ..View::LOCK };
    draw(&run.story("延長が続く間は持ち続け、途絶えれば失効する"), view)
}
