//! 別の書き方の正解。

use exercises::checks::redis_lock_scenario::{Lock, TTL, check};
use sim::Client::{self, *};

use crate::Right;

/// `client` が取得できるまで、許された長さだけ待つ。
fn takes_over(lock: &mut Lock, client: Client) -> bool {
    (0..2 * TTL).any(|_| {
        lock.wait(1);
        lock.acquire(client)
    })
}

pub fn answers() -> Vec<Right> {
    vec![
        Right {
            about: "不具合ごとに、場面を分けて確かめる。",
            checked: check(|lock| {
                lock.acquire(A);
                lock.wait(TTL - 1);
                let is_early = lock.acquire(B);
                lock.renew(A);
                lock.wait(1);
                let is_not_renewed = lock.acquire(B);
                lock.wait(3 * TTL);
                let is_stuck = !lock.acquire(B);
                let zombie_renews = lock.renew(A);
                lock.release(A);
                is_early || is_not_renewed || is_stuck || zombie_renews || lock.acquire(C)
            }),
        },
        Right {
            about: "空くまでリトライし、持ち主の延長が続けて成功するかを見る。",
            checked: check(|lock| {
                if !lock.acquire(A) || !takes_over(lock, B) || lock.renew(A) {
                    return true;
                }
                lock.release(A);
                (0..3).any(|_| {
                    lock.wait(TTL - 1);
                    !lock.renew(B)
                })
            }),
        },
        Right {
            about: "2 人だけで確かめる。",
            checked: check(|lock| {
                lock.acquire(B);
                lock.wait(2 * TTL);
                let is_taken_over = lock.acquire(A) && !lock.renew(B);
                lock.release(B);
                lock.wait(TTL / 2);
                lock.renew(A);
                lock.wait(TTL - 1);
                !is_taken_over || lock.acquire(B)
            }),
        },
    ]
}
