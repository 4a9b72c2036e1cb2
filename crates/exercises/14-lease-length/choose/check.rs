//! 3 つまでの停止の列を、許す回数と上限を変えながらすべて試す。

use crate::Verdict;
use crate::judge::{case, sequences};

/// リースの長さを決める条件。時間の単位はミリ秒。
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// 延長の間隔
    pub interval: u64,
    /// 延長の往復時間
    pub round_trip: u64,
    /// 期限より手前でやめるためのマージン
    pub margin: u64,
    /// 間に合わなくてもよい停止の回数
    pub tolerated: usize,
    /// 引き継ぎ時間の上限
    pub limit: u64,
}

type Answer = fn(&[u64], &Plan) -> Option<u64>;

const SHORT: &str =
    "リースが短すぎるので、取り決めた回数を超えて延長が遅れ、夜間バッチが中断する。";
const LONG: &str = "リースが必要以上に長いので、夜間バッチが落ちたときに、引き継ぎが余計に遅れる。";
const OVER: &str =
    "上限を超える長さを答えるので、引き継ぎの取り決めを守れないことに、障害まで誰も気づかない。";
const NONE: &str = "条件を満たす長さがあるのに、ないと答えるので、夜間バッチを動かせない。";

/// 答えを確かめる。
pub fn check(choose: Answer) -> Verdict {
    let plan = Plan { interval: 1_000, round_trip: 200, margin: 50, tolerated: 1, limit: 10_000 };
    // 読みやすい反例になるように、長い停止がまれに混じる例を先に試す。
    judge(choose, &[40, 5_000, 10, 30, 4_000, 20], plan)?;

    for pauses in sequences(&[40, 0, 300, 600_000], 3) {
        for tolerated in 0..=4 {
            // 1,551 は、300 の停止に間に合う最短の長さである。上限がその前後にある場合を試す。
            for limit in [600_000, 1_551, 1_550, 0] {
                judge(choose, &pauses, Plan { tolerated, limit, ..plan })?;
            }
        }
    }
    Ok(())
}

/// 答えが、条件を満たす最短の長さで、上限に収まるかを確かめる。
fn judge(choose: Answer, pauses: &[u64], plan: Plan) -> Verdict {
    // 停止がなければ必ず間に合い、間に合わない停止が許す回数に収まる長さか。
    let is_enough = |length| {
        let is_late = |pause| plan.interval + pause + plan.round_trip + plan.margin >= length;
        !is_late(0) && pauses.iter().filter(|&&pause| is_late(pause)).count() <= plan.tolerated
    };
    let mut case = case!(pauses, plan);
    match case.ask(|| choose(pauses, &plan))? {
        Some(length) if !is_enough(length) => case.fail(SHORT),
        // 1 短くても足りるなら、最短ではない。長さ 0 は、上の分岐で除いてある。
        Some(length) if is_enough(length - 1) => case.fail(LONG),
        Some(length) if length > plan.limit => case.fail(OVER),
        None if is_enough(plan.limit) => case.fail(NONE),
        _ => Ok(()),
    }
}
