//! この章の筋書き。プログラムを引数に取るので、次の章は同じ筋書きを別のプログラムで実行できる。

use golden::{Chapter, TimelineSource};
use track::engine::Lane::{A, B};
use track::engine::{Delivery, Move, Run, Setup, Story, What};
use track::{Call, Order, Program, Verb};
use track_chart::{Tokens, View, draw};

use crate::{CAREFUL, PROGRAM};

/// ストアがトークンを使うのは、次の章からである。
const VIEW: View = View { tokens: Tokens::Hidden, ..View::PLAIN };
/// 時計を見る呼び出しも描く。
const WITH_CLOCK: View = View { verbs: &[Verb::Read, Verb::Now, Verb::Write], ..VIEW };

/// この章の図。
#[must_use]
pub fn chapter() -> Chapter {
    let timelines = vec![
        TimelineSource::model("gc_pause", || {
            draw(&gc_pause(&PROGRAM, "持ち主が止まっている間に、次の持ち主が書く"), VIEW)
        }),
        TimelineSource::model("check_then_pause", || draw(&check_then_pause(), WITH_CLOCK)),
        TimelineSource::model("delayed_packet", || {
            draw(&delayed_write(&PROGRAM).story("誰も止まらず、書き込みだけが遅れて届く"), VIEW)
        }),
    ];
    Chapter { name: "double-acquisition", timelines, ..Chapter::default() }
}

/// A が書く直前で止まり、リースが失効する。B が書いたあとで、A が再開して書く。
pub fn paused_write(program: &Program) -> Run<'_> {
    let mut run = Run::new(program, Setup::STORY, &[]);
    run.start(A);
    overtake(&mut run);
    run
}

/// [`paused_write`] を、A の書き込みが届いたところで終えた記録。
pub fn gc_pause(program: &Program, title: &str) -> Story {
    paused_write(program).story(title)
}

/// A は 9 秒かけて検品し、時計を見て期限の前だと確かめたあとで止まる。
fn check_then_pause() -> Story {
    let mut run = Run::new(&CAREFUL, Setup::STORY, &[]);
    run.start_with(A, Order { inspection: 9_000, ..Setup::STORY.order(A) });
    overtake(&mut run);
    let mut story = run.story("時計を見たあとで止まれば、書いてしまう");
    // B も時計を見るが、話には関わらないので描かない。
    story.events.retain(|event| match event.what {
        What::Exchanged(exchange) => event.lane == A || exchange.call != Call::Now,
        _ => true,
    });
    story
}

/// A を書く直前で止め、B に書かせてから、A を再開する。
fn overtake(run: &mut Run) {
    run.until_before(A, Verb::Write);
    run.play(Move::Pause(A));
    run.start(B);
    run.until_after(B, Verb::Write);
    run.play(Move::Resume(A));
    run.until_after(A, Verb::Write);
}

/// 誰も止まらない。A の書き込みがネットワークで滞り、B の書き込みのあとで届く。
pub fn delayed_write(program: &Program) -> Run<'_> {
    let mut run = Run::new(program, Setup::STORY, &[]);
    run.start(A);
    run.until_before(A, Verb::Write);
    run.play(Move::Call(A, Delivery::Held));
    run.until_after(A, Verb::Release);
    run.start(B);
    run.until_after(B, Verb::Write);
    // 滞っていた A の書き込みが届く。
    run.play(Move::Land(0));
    run
}
