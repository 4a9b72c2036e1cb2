//! 図鑑の項目。同じ筋書きで、壊れたプログラムは害を起こし、部品を 1 つ直したものは起こさない。

use double_acquisition::store::Store;
use lease::lock::Lock;
use pinning::{Figure, Provenance, pin_figure};
use track::Request::{Acquire, Release, Renew};
use track::engine::Client::{A, Admin, B};
use track::engine::{Clock, Delivery, Move, Properties, Property, Run, Setup, Trace};
use track::{Order, Program, Verb, program};
use track_chart::{Tokens, View, draw};
use wrong_locks::parts;

/// ロックの不具合がそのまま在庫に出るように、トークンを比べないストアを使う。
const UNFENCED: Program = double_acquisition::PROGRAM;
/// トークンの不具合を見るための、トークンを比べるストアを使うプログラム。
const FENCED: Program = fencing::PROGRAM;

/// 検品に 8 秒かかる注文。遅いが、リースのうちには終わる。
const SLOW: Order = Order { inspection: 8_000, ..Setup::STORY.order(A) };

// 図の見せ方。トークンは、それが不具合に関わる図にだけ示す。
const LOCK: View = View { tokens: Tokens::Hidden, shows_mistakes: true, ..View::LOCK };
const STOCK: View =
    View { tokens: Tokens::Hidden, folds_reads: true, shows_mistakes: true, ..View::STOCK };
const TOKENS: View = View {
    tokens: Tokens::Compared,
    properties: STOCK.properties.with(Property::TokensIncrease),
    ..STOCK
};

/// A が取得してすぐに落ち、リース期間の 2 倍のあとで B が来る。
#[test]
fn a_crash_before_expire_never_frees_the_lock() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.send(A, Acquire { name: A.name() });
        // 注文は、ほかのワーカーに引き継がない。
        run.play(Move::Crash(A, None));
        run.until(20_000);
        run.send(B, Acquire { name: B.name() });
        run.trace("SETNX と EXPIRE を別々に送る")
    };
    let wrong = play(&Program { lock: parts::two_steps, ..UNFENCED });
    let right = play(&UNFENCED);

    assert_breaks(&wrong, Property::Frees);
    assert_keeps(&right, LOCK.properties);
    // 送らなかったものは出来事にならないので、筋書きが落とした場所を書き添える。
    let mut timeline = draw(&wrong, LOCK);
    timeline.steps[1].mark(A.label(), "SETNX");
    timeline.steps[2].mark(A.label(), "EXPIRE を送る前");
    pin_figure!(Figure::timeline("two_steps", Provenance::Model, timeline));
}

/// A が検品している間に、管理者が解放を送る。
#[test]
fn a_forced_unlock_loses_an_update() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start_with(A, SLOW);
        run.until(3_000);
        // 管理者は取得していないので、トークンを持たない。
        run.send(Admin, Release { name: Admin.name(), token: 0 });
        run.start(B);
        run.until_after(A, Verb::Write);
        run.trace("期限の前に強制解除する")
    };
    let wrong = play(&Program { lock: parts::deletable, ..UNFENCED });
    let right = play(&UNFENCED);

    assert_breaks(&wrong, Property::RunningBooks);
    assert_keeps(&right, STOCK.properties);
    pin_figure!(Figure::timeline("revoked", Provenance::Model, draw(&wrong, STOCK)));
}

/// A と B が順に取得して書く。遅延も故障もない。
#[test]
fn a_wrapped_token_shuts_out_the_new_holder() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start(A);
        run.settle();
        run.start(B);
        run.until_after(B, Verb::Write);
        run.trace("トークンがオーバーフローする")
    };
    let wrong = play(&Program { lock: parts::wrapping, ..FENCED });
    let right = play(&FENCED);

    assert_breaks(&wrong, Property::NewestServed);
    assert_keeps(&right, TOKENS.properties);
    pin_figure!(Figure::timeline("wrap", Provenance::Model, draw(&wrong, TOKENS)));
}

/// A が書く直前で止まり、リースが失効する。B が書いたあとで、A が再開して書く。
#[test]
fn an_unordered_id_lets_a_stale_write_in() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start(A);
        run.until_before(A, Verb::Write);
        run.play(Move::Pause(A));
        run.start(B);
        run.until_after(B, Verb::Write);
        run.play(Move::Resume(A));
        run.until_after(A, Verb::Write);
        run.trace("順序のない ID をトークンにする")
    };
    let wrong = play(&Program { lock: parts::unordered, ..FENCED });
    let right = play(&FENCED);

    assert_breaks(&wrong, Property::RunningBooks);
    assert_keeps(&right, TOKENS.properties);
    pin_figure!(Figure::timeline("unordered_id", Provenance::Model, draw(&wrong, TOKENS)));
}

/// A の書き込みが滞っている間に、ロックサーバーの時計が 30 秒戻る。
#[test]
fn a_timestamp_token_goes_back_with_the_clock() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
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
        run.trace("タイムスタンプをトークンにする")
    };
    let wrong = play(&Program { lock: parts::timestamping, ..FENCED });
    let right = play(&FENCED);

    assert_breaks(&wrong, Property::RunningBooks);
    assert_keeps(&right, TOKENS.properties);
    pin_figure!(Figure::timeline("clock_token", Provenance::Model, draw(&wrong, TOKENS)));
}

/// A が書く直前で止まり、リースが失効する。B が書いたあとで、A が再開して書く。
#[test]
fn a_token_never_compared_protects_nothing() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start(A);
        run.until_before(A, Verb::Write);
        run.play(Move::Pause(A));
        run.start(B);
        run.until_after(B, Verb::Write);
        run.play(Move::Resume(A));
        run.until_after(A, Verb::Write);
        run.trace("トークンを保存するだけで比べない")
    };
    let wrong = play(&Program { store: parts::never_comparing, ..read_modify_write::PROGRAM });
    let right = play(&read_modify_write::PROGRAM);

    let view = View { folds_reads: false, ..TOKENS };
    assert_breaks(&wrong, Property::RunningBooks);
    assert_keeps(&right, view.properties);
    pin_figure!(Figure::timeline("never_compares", Provenance::Model, draw(&wrong, view)));
}

/// A と B が順に取得して書く。遅延も故障もない。
#[test]
fn matching_the_first_token_refuses_the_next() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start(A);
        run.settle();
        run.start(B);
        run.until_after(B, Verb::Write);
        run.trace("最初に見たトークンしか受理しない")
    };
    let wrong = play(&Program { store: parts::matching_first, ..FENCED });
    let right = play(&FENCED);

    let view = View { tokens: Tokens::Issued, ..TOKENS };
    assert_breaks(&wrong, Property::NewestServed);
    assert_keeps(&right, view.properties);
    pin_figure!(Figure::timeline("equality", Provenance::Model, draw(&wrong, view)));
}

/// A が検品している間に、B の取得がタイムアウトする。
#[test]
fn taking_an_error_for_a_grant_loses_an_update() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup::STORY, &[]);
        run.start_with(A, SLOW);
        run.until(1_000);
        run.start(B);
        // B の最初の呼び出しは取得で、そのリクエストが失われる。
        run.play(Move::Call(B, Delivery::Dropped));
        run.until_after(A, Verb::Write);
        run.trace("取得のエラーを成功とみなす")
    };
    let wrong = play(&program!(Lock, Store, parts::failing_open));
    let right = play(&UNFENCED);

    let view = View { folds_reads: false, ..STOCK };
    assert_breaks(&wrong, Property::RunningBooks);
    assert_keeps(&right, view.properties);
    pin_figure!(Figure::timeline("fails_open", Provenance::Model, draw(&wrong, view)));
}

/// A は取得したきり何も進めず、延長だけを 8 秒ごとに送る。
/// B の注文は、40 秒までに終わらなければならない。
#[test]
fn a_watchdog_keeps_the_lock_for_a_hung_job() {
    let play = |program: &Program| {
        let mut run = Run::new(program, Setup { limit: 40_000, ..Setup::STORY }, &[]);
        run.send(A, Acquire { name: A.name() });
        run.start(B);
        // 最後の延長は 32 秒で、通ればリースは 40 秒を越える。A のトークンは 1 である。
        for beat in 1..=4 {
            run.until(beat * 8_000);
            run.send(A, Renew { name: A.name(), token: 1 });
        }
        run.settle();
        run.trace("ジョブがハングしてもウォッチドッグが延長する")
    };
    let wrong = play(&UNFENCED);
    let right = play(&Program { lock: parts::capped, ..UNFENCED });

    assert_breaks(&wrong, Property::Progress);
    assert_keeps(&right, LOCK.properties);
    // 何もしないことは出来事にならないので、筋書きの与えた故障は、取得の手に書き添える。
    let mut timeline = draw(&wrong, LOCK);
    timeline.steps[1].fault(A.label(), "ジョブがハング");
    pin_figure!(Figure::timeline("hung", Provenance::Model, timeline));
}

#[track_caller]
fn assert_breaks(trace: &Trace, property: Property) {
    let harm = trace.harm(Properties::of(&[property]));
    assert!(harm.is_some(), "{}", trace.transcript(None));
}

#[track_caller]
fn assert_keeps(trace: &Trace, properties: Properties) {
    assert_eq!(trace.harm(properties), None, "{}", trace.transcript(None));
}
