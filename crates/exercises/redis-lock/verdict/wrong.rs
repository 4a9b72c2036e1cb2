//! よくある誤答。

use exercises::checks::redis_lock_verdict::{Grant, check};

use crate::Mistake;

const ACCUSES: &str =
    "正しいロックでも起きる記録を誤りと判定するので、応答や処理が遅れただけで CI が落ちる。";
const MISSES: &str =
    "正しいロックでは起きない記録を見逃すので、2 人に同時に渡すロックが検査を通ってしまう。";

fn end(grant: Grant, ttl: u64) -> u64 {
    (grant.sent + ttl).min(grant.released.unwrap_or(u64::MAX))
}

pub fn mistakes() -> Vec<Mistake> {
    let one = |about, checked, told| Mistake { about, checked, told, timelines: 2 };
    vec![
        one(
            "区間を、送った時刻から始める。",
            check(|a, b, ttl| a.sent < end(b, ttl) && b.sent < end(a, ttl)),
            ACCUSES,
        ),
        one(
            "解放を送るまでは、失効しないものとする。",
            check(|a, b, ttl| {
                let end = |grant: Grant| grant.released.unwrap_or(grant.sent + ttl);
                a.answered < end(b) && b.answered < end(a)
            }),
            ACCUSES,
        ),
        one(
            "期限ちょうどの取得も、誤りとする。",
            check(|a, b, ttl| a.answered <= end(b, ttl) && b.answered <= end(a, ttl)),
            ACCUSES,
        ),
        one(
            "A が先だと決めてかかる。",
            check(|a, b, ttl| (a.answered..end(a, ttl)).contains(&b.answered)),
            MISSES,
        ),
        one(
            "解放した記録は、調べない。",
            check(|a, b, ttl| {
                let is_kept = a.released.or(b.released).is_none();
                is_kept && a.answered < end(b, ttl) && b.answered < end(a, ttl)
            }),
            MISSES,
        ),
    ]
}
