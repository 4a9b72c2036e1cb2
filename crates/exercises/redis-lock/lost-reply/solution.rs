//! 解答: 拒否されたら、そのキーが自分のものでないかを確かめる。期限は、最初に送った時刻から数える。

use exercises::Verdict;
use exercises::checks::redis_lock_lost_reply::{Redis, TTL, Timeout, check};

fn acquire(redis: &mut Redis, value: u64) -> Option<u64> {
    // キーを書いたのが何回目の SET かは分からないので、いちばん早い場合に合わせる。
    let deadline = redis.now() + TTL;
    loop {
        if let Ok(is_mine) = attempt(redis, value) {
            return is_mine.then_some(deadline);
        }
    }
}

fn attempt(redis: &mut Redis, value: u64) -> Result<bool, Timeout> {
    Ok(redis.set_nx(value, TTL)? || redis.get()? == Some(value))
}

pub fn main() -> Verdict {
    check(acquire).into()
}
