//! 別の書き方の正解。

use exercises::checks::redis_lock_lost_reply::{TTL, check};

use crate::Right;

pub fn answers() -> Vec<Right> {
    vec![
        Right {
            about: "延長で持ち主かを確かめ、期限は延長から数え直す。",
            checked: check(|redis, value| {
                loop {
                    let sent = redis.now();
                    if redis.set_nx(value, TTL).is_err() {
                        continue;
                    }
                    if let Ok(is_mine) = redis.expire_if(value, TTL) {
                        return is_mine.then_some(sent + TTL);
                    }
                }
            }),
        },
        Right {
            about: "SET の応答は見ず、いつも GET で決める。",
            checked: check(|redis, value| {
                let deadline = redis.now() + TTL;
                loop {
                    let _ = redis.set_nx(value, TTL);
                    if let Ok(Some(holder)) = redis.get() {
                        return (holder == value).then_some(deadline);
                    }
                }
            }),
        },
        Right {
            about: "先にキーを読み、なければ書く。",
            checked: check(|redis, value| {
                let deadline = redis.now() + TTL;
                loop {
                    match redis.get() {
                        Ok(Some(holder)) => return (holder == value).then_some(deadline),
                        Ok(None) if redis.set_nx(value, TTL) == Ok(true) => return Some(deadline),
                        _ => {}
                    }
                }
            }),
        },
    ]
}
