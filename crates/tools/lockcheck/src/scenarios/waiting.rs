//! A がロックを持っている間に、B が待つ筋書き。

use report_card::Client::{A, B, C};
use report_card::Fault;
use report_card::protocol::{Answer, Kind, Op};

use crate::trial::{Step, Trial};

/// A に持たせておける長さ。延長できないリースでは、`wanted` より短い。
fn tenure(trial: &Trial<'_>, wanted: u64) -> u64 {
    if trial.is(Kind::Lease) && !trial.renews_by_hand() { trial.ttl() / 4 } else { wanted }
}

/// 待つ間にリースやセッションを使い切っていないかを、取得のあとで持ち続けさせて見る。
pub(super) fn long(trial: &mut Trial<'_>) -> Step {
    trial.start(&[A, B])?;
    trial.obtain(A)?;
    trial.enqueue(B, 3 * trial.ttl())?;
    trial.hold(A, None, tenure(trial, trial.ttl() * 5 / 4))?;
    trial.release(A)?;
    trial.collect(B)?;
    // 待った取得のリースは、いつ始まったかが分からないので、保証がない。
    if trial.is(Kind::Lease) { Ok(()) } else { trial.hold(B, Some(A), trial.ttl() * 5 / 4) }
}

/// B の `nth` 番目のリクエストが届く前に、A が解放する。0 なら、B が待ち始めてから解放する。
pub(super) fn prompt(trial: &mut Trial<'_>, nth: usize) -> Step {
    trial.start(&[A, B])?;
    trial.cycle(B)?;
    trial.obtain(A)?;
    if nth == 0 {
        trial.enqueue(B, trial.ttl())?;
    } else {
        trial.trap(B, Some(Op::Acquire { wait_ms: trial.ready().ttl_ms }), nth, Fault::Delay)?;
    }
    trial.release(A)?;
    trial.heal(B, Fault::Delay);
    trial.collect(B)
}

/// B は、タイムアウトかキャンセルで待つのをやめる。列に残っていれば、C が取得できない。
pub(super) fn give_up(trial: &mut Trial<'_>, cancels: bool) -> Step {
    trial.start(&[A, B, C])?;
    trial.obtain(A)?;
    let of = trial.enqueue(B, if cancels { trial.ttl() } else { trial.ttl() / 4 })?;
    if cancels {
        trial.send(B, Op::Cancel { of });
    }
    if trial.answer(B)? == Answer::Yes {
        trial.release(B)?;
    }
    trial.release(A)?;
    trial.sleep(trial.ttl() / 10)?;
    trial.obtain(C)
}

/// 前に並んだ B が消えたことを、C が自分の番と取り違えないかも見る。
pub(super) fn crash(trial: &mut Trial<'_>) -> Step {
    trial.start(&[A, B, C])?;
    trial.obtain(A)?;
    trial.enqueue(B, 3 * trial.ttl())?;
    trial.enqueue(C, 3 * trial.ttl())?;
    trial.injure(B, Fault::Kill);
    trial.hold(A, None, tenure(trial, trial.ttl() * 3 / 2))?;
    trial.injure(A, Fault::Kill);
    trial.collect(C)
}

pub(super) fn zombie(trial: &mut Trial<'_>) -> Step {
    trial.start(&[A, B, C])?;
    trial.obtain(A)?;
    let limit = trial.ready().session_limit();
    trial.enqueue(B, limit + trial.ttl())?;
    trial.injure(B, Fault::Pause);
    trial.hold(A, None, limit)?;
    trial.release(A)?;
    // 止めても切れないセッションなら、B が正当に取得するので、C は拒否される。
    let is_taken = trial.poll(C, trial.ttl() / 4)?;
    trial.heal(B, Fault::Pause);
    if is_taken {
        trial.wait(trial.ttl() / 2, |it| it.is_idle(B))?;
        trial.require_promise(C)?;
        trial.release(C)?;
    }
    trial.answer(B).map(drop)
}
