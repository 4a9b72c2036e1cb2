//! 各ステップの事故の筋書き。
//! どこで止めるかを呼び出しの種類で指すので、どんな作りのワーカーにも使える。

use crate::engine::Lane::{A, B, Twin};
use crate::engine::{Delivery, Lane, Loss, Move, Restart, Run};
use crate::io::{Order, Verb};
use crate::protocol::{Request, Role};

/// 題のついた筋書き。
#[derive(Clone, Copy, Debug)]
pub(super) struct Accident {
    pub(super) title: &'static str,
    pub(super) script: fn(&mut Run),
}

pub(super) const CRASHED_HOLDER: Accident = Accident {
    title: "ロックを持ったまま、A が落ちる。",
    script: |run| {
        let ttl = run.setup().ttl;
        run.send(A, Request::Acquire { name: A.name() });
        run.until(ttl / 5);
        run.play(Move::Crash(A, None));
        run.until(ttl);
        run.send(B, Request::Acquire { name: B.name() });
    },
};

pub(super) const LATE_WRITE: Accident = Accident {
    title: "A が、書き込む直前で止まる。B が注文を終えてから、A が動き出す。",
    script: |run| {
        start_both(run, run.setup().order(A));
        pause_before(run, A, Verb::Write);
        run.finish();
    },
};

pub(super) const WRITE_AFTER_READ: Accident = Accident {
    title: "A が、書き込む直前で止まる。B が検品している間に、A が動き出す。",
    script: |run| {
        start_both(run, run.setup().order(A));
        pause_before(run, A, Verb::Write);
        until_inspecting(run, B);
        run.play(Move::Resume(A));
        run.finish();
    },
};

pub(super) const LATE_RELEASE: Accident = Accident {
    title: "A が、解放する直前で止まる。同じ名前の A' が検品している間に、A が動き出す。",
    script: |run| {
        run.start(A);
        pause_before(run, A, Verb::Release);
        run.start(Twin);
        until_inspecting(run, Twin);
        run.play(Move::Resume(A));
        run.until_after(A, Verb::Release);
        run.start(B);
        run.finish();
    },
};

pub(super) const LOCK_RESTART: Accident = Accident {
    title: "A が検品している間に、ロックサーバーが再起動する。",
    script: |run| {
        run.start(A);
        until_inspecting(run, A);
        run.play(Move::Restart(Restart::of(Role::Lock, Loss::Nothing)));
        run.start(B);
        run.finish();
    },
};

pub(super) const LONG_ORDER: Accident = Accident {
    title: "A の注文は 4 箱あり、検品がリース期間のうちに終わらない。",
    script: |run| {
        let setup = run.setup();
        start_both(run, Order { boxes: 4, inspection: setup.ttl * 4 / 10, ..setup.order(A) });
        run.finish();
    },
};

pub(super) const REDELIVERY: Accident = Accident {
    title: "A が、解放する直前で落ちる。同じ注文が、もう一度届く。",
    script: |run| {
        run.start(A);
        run.until_before(A, Verb::Release);
        run.play(Move::Crash(A, Some(A)));
        run.finish();
    },
};

pub(super) const STALLED_WRITE: Accident = Accident {
    title: "A の APPLY が、UPDATE の手前まで進んで滞る。B が注文を終えてから、続きが届く。",
    script: |run| {
        run.start(A);
        run.until_before(A, Verb::Write);
        run.play(Move::Call(A, Delivery::Held));
        run.play(Move::Pause(A));
        // PostgreSQL の時計は止められない。
        // 先に B を起動すると、それを待つ間に A のリースが切れうる。
        run.start(B);
        run.until_after(B, Verb::Release);
        run.play(Move::Land(0));
        run.finish();
    },
};

/// A に `order` が届き、A が検品している間に、B にも注文が届く。
fn start_both(run: &mut Run, order: Order) {
    run.start_with(A, order);
    run.until(run.setup().ttl / 10);
    run.start(B);
}

/// `lane` がどれだけ確かめても、確かめ終えて `verb` を送るところで止める。
pub(super) fn pause_before(run: &mut Run, lane: Lane, verb: Verb) {
    run.until_before(lane, verb);
    run.play(Move::Pause(lane));
}

/// `lane` の検品の、途中まで進める。
pub(super) fn until_inspecting(run: &mut Run, lane: Lane) {
    run.until_after(lane, Verb::Inspect);
    run.until(run.world().now() + run.setup().ttl / 10);
}
