//! よくある誤答。

use exercises::checks::redis_lock_scenario::{Lock, TTL, check};
use sim::Client::*;

use crate::Mistake;

const ACCUSES: &str = "正しいロックを誤りと判定するので、直すところのない不具合を探すことになる。";

/// A を失効させて B に取得させ、A に延長と解放を送らせる。そこまでに不具合が見えたら `true`。
fn zombie(lock: &mut Lock) -> bool {
    lock.acquire(A);
    lock.wait(2 * TTL);
    let is_broken = !lock.acquire(B) || lock.renew(A);
    lock.release(A);
    is_broken
}

/// B が `before` だけ待って延長し、`after` だけあとに C が取得できたら `true`。
fn renewal(lock: &mut Lock, before: u64, after: u64) -> bool {
    lock.wait(before);
    lock.renew(B);
    lock.wait(after);
    lock.acquire(C)
}

pub fn mistakes() -> Vec<Mistake> {
    let one = |about, checked, told| Mistake { about, checked, told, timelines: 2 };
    vec![
        one(
            "故障を起こさず、競合だけを試す。",
            check(|lock| lock.acquire(A) && lock.acquire(B)),
            "失効しないロックを見逃すので、持ち主が落ちると夜間バッチが止まったままになる。",
        ),
        one(
            "ゾンビの解放のあとを、確かめない。",
            check(zombie),
            "ゾンビの解放で空くロックを見逃すので、次の持ち主の処理中に 3 人目が入る。",
        ),
        one(
            "ゾンビの延長の結果を見ない。",
            check(|lock| {
                lock.acquire(A);
                lock.wait(2 * TTL);
                let is_stuck = !lock.acquire(B);
                lock.release(A);
                is_stuck || renewal(lock, 1, TTL - 1)
            }),
            "ゾンビの延長が成功するロックを見逃すので、ゾンビが持ち主のつもりで書き続ける。",
        ),
        one(
            "取得と同じ時刻に延長する。",
            check(|lock| zombie(lock) || renewal(lock, 0, TTL - 1)),
            "延長の効かないロックを見逃すので、長い処理の途中で次の持ち主が現れる。",
        ),
        one(
            "期限の間際を試さない。",
            check(|lock| zombie(lock) || renewal(lock, TTL / 2, TTL / 2)),
            "期限より早く失効するロックを見逃すので、期限の間際の書き込みが次の持ち主と重なる。",
        ),
        one(
            "期限ちょうどの取得も、誤りとする。",
            check(|lock| zombie(lock) || renewal(lock, 1, TTL)),
            ACCUSES,
        ),
    ]
}
