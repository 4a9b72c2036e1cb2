//! この章の筋書き。

use golden::{Chapter, TimelineSource};
use track::Verb;
use track::engine::Lane::A;
use track::engine::{Delivery, Move, Run, Setup};
use track_chart::{Timeline, View, accident, draw};

use crate::PROGRAM;

/// この章の図。
#[must_use]
pub fn chapter() -> Chapter {
    let timelines = vec![
        TimelineSource::model("late_release", || {
            accident("遅れた解放が、ほかのプロセスのロックを外す", read_modify_write::PROGRAM, 6)
        }),
        TimelineSource::model("lost_reply", lost_reply),
    ];
    Chapter { name: "ownership", timelines, ..Chapter::default() }
}

fn lost_reply() -> Timeline {
    let mut run = Run::new(&PROGRAM, Setup::STORY, &[]);
    run.start(A);
    run.until_before(A, Verb::Acquire);
    run.play(Move::Call(A, Delivery::ReplyLost));
    run.finish();
    let title = "取得の応答が失われても、自分のリースが切れるのを待たずに済む";
    draw(&run.story(title), View { shows_names: true, ..View::STOCK })
}
