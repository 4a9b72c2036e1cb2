//! 解答: A をゾンビにしてから、B のロックが保証された最後の時刻まで残るかを、C の取得で確かめる。

use exercises::Verdict;
use exercises::checks::redis_lock_scenario::{Lock, TTL, check};
use sim::Client::*;

fn is_broken(lock: &mut Lock) -> bool {
    lock.acquire(A);
    // 失効の遅れは誤りではないので、許された長さいっぱいまで待つ。
    lock.wait(2 * TTL);
    if !lock.acquire(B) || lock.renew(A) {
        return true;
    }
    lock.release(A);
    // 時刻を進めてから延長しないと、期限が延びたかどうかを見分けられない。
    lock.wait(1);
    lock.renew(B);
    lock.wait(TTL - 1);
    lock.acquire(C)
}

pub fn main() -> Verdict {
    check(is_broken).into()
}
