//! 別の書き方の正解。

use exercises::checks::redis_lock_verdict::{Grant, check};

use crate::Right;

fn holds(grant: Grant, now: u64, ttl: u64) -> bool {
    (grant.answered..grant.sent + ttl).contains(&now) && grant.released.is_none_or(|at| now < at)
}

pub fn answers() -> Vec<Right> {
    vec![
        Right {
            about: "あとの応答が届いた時刻に、2 人ともキーがあるはずかを見る。",
            checked: check(|a, b, ttl| {
                let now = a.answered.max(b.answered);
                holds(a, now, ttl) && holds(b, now, ttl)
            }),
        },
        Right {
            about: "応答の順に並べ、先の持ち主だけを見る。",
            checked: check(|a, b, ttl| {
                let (first, second) = if a.answered <= b.answered { (a, b) } else { (b, a) };
                holds(first, second.answered, ttl)
            }),
        },
        Right {
            about: "キーが消えうる時刻をすべて並べ、どれもあとの応答より遅いかを見る。",
            checked: check(|a, b, ttl| {
                let ends = [Some(a.sent + ttl), Some(b.sent + ttl), a.released, b.released];
                ends.into_iter().flatten().all(|end| end > a.answered.max(b.answered))
            }),
        },
    ]
}
