//! 3 つの長さと時計の比の組を、すべて試す。

use crate::Verdict;
use crate::judge::{case, tuples};

/// A の時計で測った長さ。単位はミリ秒。
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// 延長の成功を知ってから、次の延長を始めるまで
    pub retry_period: u64,
    /// 延長を始めてから、あきらめて降りるまで
    pub renew_deadline: u64,
    /// 降りてから、ワーカーが止まるまで
    pub stop: u64,
}

type Answer = fn(Timing, u64, u64) -> u64;

const SHORT: &str =
    "応答がすぐに届いても、A のワーカーが止まる前に B が処理を始め、同じ注文を出荷しうる。";
const LATE: &str = "最後の延長の応答が遅れると、A のワーカーが止まる前に B が処理を始める。";
const EARLY: &str = "B が 1 秒前から数えていると、A のワーカーが止まる前に処理を始める。";
const TRUNCATED: &str = "B は秒未満を切り捨てるので、A のワーカーが止まる前に処理を始める。";
const DRIFT: &str = "B の時計が A より速いと、A のワーカーが止まる前に B が処理を始める。";
const LONG: &str = "LeaseDuration が必要より長いので、A が落ちたときに B の引き継ぎが遅れる。";

/// 答えを確かめる。
pub fn check(lease_needed: Answer) -> Verdict {
    let others = tuples(&[100, 1_001, 26_000, 600_000]);
    for [retry_period, renew_deadline, stop] in [vec![[2_000, 10_000, 5_000]], others].concat() {
        for (fast, slow) in [(1, 1), (5, 4), (3, 2), (1_001, 1_000)] {
            judge(lease_needed, Timing { retry_period, renew_deadline, stop }, fast, slow)?;
        }
    }
    Ok(())
}

fn judge(lease_needed: Answer, timing: Timing, fast: u64, slow: u64) -> Verdict {
    let prompt = timing.retry_period + timing.renew_deadline + timing.stop;
    let late = prompt + timing.renew_deadline;
    let busy = late + 1000;
    let is_safe = |lease: u64| lease.saturating_mul(slow) >= busy * fast;
    let mut case = case!(timing, fast, slow);
    match case.ask(|| lease_needed(timing, fast, slow))? {
        lease if lease < prompt => case.fail(SHORT),
        lease if lease < late => case.fail(LATE),
        lease if lease < busy => case.fail(EARLY),
        lease if !is_safe(lease) => case.fail(DRIFT),
        lease if !is_safe(lease - lease % 1000) => case.fail(TRUNCATED),
        // ちょうど割り切れる値が、小数の誤差で次の秒に丸まるのは、許す。
        lease if is_safe((lease - lease % 1000).saturating_sub(1001)) => case.fail(LONG),
        _ => Ok(()),
    }
}
