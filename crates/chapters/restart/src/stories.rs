//! この章の筋書き。ディスクごと巻き戻る 2 つは、ステップ 7 を終えたプログラムでも防げない。

use golden::{Chapter, TimelineSource};
use track::engine::Lane::{A, B, C};
use track::engine::{Loss, Move, Restart, Run, Setup};
use track::{Role, Verb};
use track_chart::{Timeline, Tokens, View, accident, draw};

use crate::PROGRAM;

/// この章の図。
#[must_use]
pub fn chapter() -> Chapter {
    // 初めの 2 つは、ステップ 7 の事故を、このステップの前と後のプログラムで実行する。
    let timelines = vec![
        TimelineSource::model("forgets", || {
            let title = "再起動したロックサーバーが、同じトークンをもう一度渡す";
            accident(title, ownership::PROGRAM, 7)
        }),
        TimelineSource::model("waits", || {
            accident("再起動したロックサーバーは、前のリースが切れるまで貸さない", PROGRAM, 7)
        }),
        TimelineSource::model("failed_over", failed_over),
        TimelineSource::model("restored", restored),
    ];
    Chapter { name: "restart", timelines, ..Chapter::default() }
}

/// B が登録して検品している間に、ストアが、その登録の届いていないレプリカに切り替わる。
fn failed_over() -> Timeline {
    let mut run = Run::new(&PROGRAM, Setup::STORY, &[]);
    run.start(A);
    run.until_before(A, Verb::Write);
    run.play(Move::Pause(A));
    run.start(B);
    run.until(11_000);
    run.play(Move::Restart(Restart::of(Role::Store, Loss::Latest(1))));
    run.play(Move::Resume(A));
    run.until_after(B, Verb::Write);
    draw(&run.story("遅れたレプリカへのフェイルオーバーで、登録が失われる"), View::STOCK)
}

/// A と B が注文を終えたあとで、ロックサーバーだけが、2 人の取得より前のバックアップに戻る。
fn restored() -> Timeline {
    let mut run = Run::new(&PROGRAM, Setup::STORY, &[]);
    for lane in [A, B] {
        run.start(lane);
        run.settle();
    }
    run.play(Move::Restart(Restart::of(Role::Lock, Loss::Latest(2))));
    run.start(C);
    run.until_after(C, Verb::Read);
    let view = View { tokens: Tokens::Compared, ..View::STOCK };
    draw(&run.story("トークンが戻ると、正しい持ち主が拒否される"), view)
}
