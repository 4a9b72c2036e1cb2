//! 図鑑の筋書き。どれも、壊れたプログラムと正しいプログラムの両方で実行できる。

use track::Request::{Acquire, Release, Renew};
use track::engine::Lane::{A, Admin, B};
use track::engine::{Clock, Delivery, Move, Run, Setup, Story};
use track::{Order, Program, Verb};

/// 検品に 8 秒かかる注文。遅いが、リースのうちには終わる。
const SLOW: Order = Order { inspection: 8_000, ..Setup::STORY.order(A) };

/// 筋書きの標準の設定で始める実行。
fn standard_run(program: &Program) -> Run<'_> {
    Run::new(program, Setup::STORY, &[])
}

/// A が取得してすぐに落ち、リース期間の 2 倍のあとで B が来る。
pub(crate) fn crash(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    run.send(A, Acquire { name: A.name() });
    // 注文は、ほかのワーカーに引き継がない。
    run.play(Move::Crash(A, None));
    run.until(20_000);
    run.send(B, Acquire { name: B.name() });
    run.story(title)
}

/// A が検品している間に、管理者が解放を送る。
pub(crate) fn force_unlock(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    run.start_with(A, SLOW);
    run.until(3_000);
    // 管理者は取得していないので、トークンを持たない。
    run.send(Admin, Release { name: Admin.name(), token: 0 });
    run.start(B);
    run.until_after(A, Verb::Write);
    run.story(title)
}

/// A と B が順に取得して書く。遅延も故障もない。
pub(crate) fn in_turn(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    run.start(A);
    run.settle();
    run.start(B);
    run.until_after(B, Verb::Write);
    run.story(title)
}

/// A の書き込みが滞っている間に、ロックサーバーの時計が 30 秒戻る。
pub(crate) fn clock_goes_back(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    // 30 秒戻っても時計が 0 を下回らないように、先に進めておく。
    run.until(40_000);
    run.start(A);
    run.until_before(A, Verb::Write);
    run.play(Move::Call(A, Delivery::Held));
    run.until_after(A, Verb::Release);

    // 時計が戻ってから、B が取得して書く。
    run.play(Move::StepClock(Clock::Lock, -30_000));
    run.start(B);
    run.until_after(B, Verb::Write);

    // 滞っていたただ 1 つのリクエスト、つまり A の書き込みが届く。
    run.play(Move::Land(0));
    run.story(title)
}

/// A が在庫を読んだところで止まり、B が注文を終えてから動き出す。
pub(crate) fn late_renewal(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    run.start(A);
    run.until_after(A, Verb::Read);
    run.play(Move::Pause(A));
    run.start(B);
    // 止めた A は、`until_after` の途中で自動的に再開する。
    run.until_after(A, Verb::Write);
    run.story(title)
}

/// A が検品している間に、B の取得がタイムアウトする。
pub(crate) fn lost_acquire(program: &Program, title: &str) -> Story {
    let mut run = standard_run(program);
    run.start_with(A, SLOW);
    run.until(1_000);
    run.start(B);
    // B の最初の呼び出しは取得で、そのリクエストが失われる。
    run.play(Move::Call(B, Delivery::Dropped));
    run.until_after(A, Verb::Write);
    run.story(title)
}

/// A は取得したきり何も進めず、延長だけを 8 秒ごとに送る。
/// B の注文は、40 秒までに終わらなければならない。
pub(crate) fn watchdog(program: &Program, title: &str) -> Story {
    let mut run = Run::new(program, Setup { limit: 40_000, ..Setup::STORY }, &[]);
    run.send(A, Acquire { name: A.name() });
    run.start(B);
    // 最後の延長は 32 秒で、通ればリースは 40 秒を越える。A のトークンは 1 である。
    for beat in 1..=4 {
        run.until(beat * 8_000);
        run.send(A, Renew { name: A.name(), token: 1 });
    }
    run.settle();
    run.story(title)
}
