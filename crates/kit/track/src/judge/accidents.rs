//! 各ステップの事故の筋書き。
//! どこで止めるかを呼び出しの種類で指すので、どんな作りのワーカーにも使える。

use crate::api::io::{Order, Verb};
use crate::api::protocol::{Request, Role};
use crate::engine::Client::{A, B, Twin};
use crate::engine::{Client, Delivery, Loss, Move, Restart, Run};

/// 題のついた筋書き。
#[derive(Clone, Copy, Debug)]
pub(super) struct Accident {
    pub(super) title: &'static str,
    /// 注文のまだない実行を、最後まで進める
    pub(super) script: fn(&mut Run),
}

/// 期限のないロックは、持ち主が落ちると空かない。ワーカーとストアは使わず、在庫も調べない。
pub(super) const CRASHED_HOLDER: Accident = Accident {
    title: "ロックを持ったまま、A が落ちる。",
    script: |run| {
        let ttl = run.setup().ttl;
        run.send(A, Request::Acquire { name: A.name() });
        run.until(ttl / 5);
        run.play(Move::Crash(A, None));
        // リースがあれば、ちょうどここで切れる。
        run.until(ttl);
        run.send(B, Request::Acquire { name: B.name() });
    },
};

/// フェンシングがなければ、古い持ち主の書き込みが、新しい書き込みを上書きする。
pub(super) const LATE_WRITE: Accident = Accident {
    title: "A が、書き込む直前で止まる。B が注文を終えてから、A が動き出す。",
    script: |run| {
        start_both(run, run.setup().order(A));
        pause_before(run, A, Verb::Write);
        run.finish();
    },
};

/// 読むときにトークンを登録しなければ、B が読んだあとの A の書き込みが消える。
pub(super) const WRITE_AFTER_READ: Accident = Accident {
    title: "A が、書き込む直前で止まる。B が在庫を読んだあとで、A が動き出す。",
    script: |run| {
        start_both(run, run.setup().order(A));
        pause_before(run, A, Verb::Write);
        until_inspecting(run, B);
        if reads_next(run, B) {
            run.until_after(B, Verb::Read);
        }
        run.play(Move::Resume(A));
        run.finish();
    },
};

/// 名前だけで持ち主を見分けると、A の古い解放が、A' のリースを終わらせる。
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

/// リースを忘れたロックサーバーは、A が持っている間に B にも貸す。
pub(super) const LOCK_RESTART: Accident = Accident {
    title: "A が検品している間に、ロックサーバーが再起動する。",
    script: |run| {
        run.start(A);
        until_inspecting(run, A);
        run.play(Move::Restart(Restart::of(Role::Lock, Loss::Nothing)));
        run.start(B);
        // 読んですぐに書くワーカーでは、A を止めないと、2 人が同じ在庫を読まない。
        if reads_next(run, A) {
            pause_before(run, A, Verb::Write);
            run.until_after(B, Verb::Read);
            run.play(Move::Resume(A));
        }
        run.finish();
    },
};

/// 延長しないワーカーは、リースが切れたあとも検品を続ける。
pub(super) const LONG_ORDER: Accident = Accident {
    title: "A の注文は 4 箱あり、検品がリース期間のうちに終わらない。",
    script: |run| {
        let setup = run.setup();
        // 1 箱がリース期間の 4 割なので、3 箱目の途中でリースが切れる。
        start_both(run, Order { boxes: 4, inspection: setup.ttl * 4 / 10, ..setup.order(A) });
        run.finish();
    },
};

/// 反映した注文を覚えていなければ、同じ注文を 2 回反映する。
pub(super) const REDELIVERY: Accident = Accident {
    title: "A が、解放する直前で落ちる。同じ注文が、もう一度届く。",
    script: |run| {
        run.start(A);
        run.until_before(A, Verb::Release);
        run.play(Move::Crash(A, Some(A)));
        run.finish();
    },
};

/// トークンを確かめる文と書く文が別なら、その間に追い越された書き込みが通る。
pub(super) const STALLED_WRITE: Accident = Accident {
    title: "A の APPLY が、UPDATE の手前まで進んで滞る。B が注文を終えてから、続きが届く。",
    script: |run| {
        run.start(A);
        run.until_before(A, Verb::Write);
        run.play(Move::Call(A, Delivery::Held));
        run.play(Move::Pause(A));
        // PostgreSQL の時計は止められない。
        // 先に B を起動すると、それを待つ間に A のリースが切れうる。
        // 待った時間を除くと、時系列では B が期限より前に取得したように見える。
        run.start_with_the_clock_running(B);
        run.until_after(B, Verb::Release);
        // 滞っているのは、A の書き込みだけである。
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

/// 検品中の `client` が、次に在庫を読むか。解答は読んでから検品するが、仕様は逆の順序も許す。
fn reads_next(run: &Run, client: Client) -> bool {
    run.world().next_call(client).is_some_and(|call| call.verb() == Verb::Read)
}

/// `client` がどれだけ確かめても、確かめ終えて `verb` を送るところで止める。
pub(super) fn pause_before(run: &mut Run, client: Client, verb: Verb) {
    run.until_before(client, verb);
    run.play(Move::Pause(client));
}

/// `client` の検品の、途中まで進める。
/// 本の話の検品はリース期間の 2 割かかるので、始めてから 1 割だけ待つ。
pub(super) fn until_inspecting(run: &mut Run, client: Client) {
    run.until_after(client, Verb::Inspect);
    run.until(run.world().now() + run.setup().ttl / 10);
}
