//! よくある誤答。

use exercises::checks::redis_lock_lost_reply::{Redis, TTL, Timeout, check};

use crate::Mistake;

const ORPHAN: &str =
    "自分の書いたキーを残して「使用中」と答えるので、TTL が過ぎるまで誰もバッチを始められない。";
const GIVES_UP: &str = "空いているロックをあきらめるので、夜間バッチが始まらない。";
const NOT_MINE: &str =
    "自分のキーがないのに取得できたと答えるので、2 つの夜間バッチが同時に在庫を書く。";
const TOO_LATE: &str =
    "キーが失効したあとまで使えると答えるので、次の持ち主と同時に在庫を書いてしまう。";
const TOO_EARLY: &str = "期限を短く見積もりすぎるので、夜間バッチが処理の途中でやめてしまう。";

fn is_mine(redis: &mut Redis, value: u64) -> bool {
    loop {
        if let (Ok(_), Ok(holder)) = (redis.set_nx(value, TTL), redis.get()) {
            return holder == Some(value);
        }
    }
}

pub fn mistakes() -> Vec<Mistake> {
    let one = |about, checked, told| Mistake { about, checked, told, timelines: 2 };
    vec![
        one(
            "タイムアウトを、成功とみなす。",
            check(|redis, value| {
                let deadline = redis.now() + TTL;
                redis.set_nx(value, TTL).unwrap_or(true).then_some(deadline)
            }),
            NOT_MINE,
        ),
        one(
            "期限を、確かめ終えた時刻から数える。",
            check(|redis, value| is_mine(redis, value).then(|| redis.now() + TTL)),
            TOO_LATE,
        ),
        one(
            "期限に、TTL をそのまま返す。",
            check(|redis, value| is_mine(redis, value).then_some(TTL)),
            TOO_EARLY,
        ),
        one(
            "タイムアウトしたら値を読むだけで、リトライしない。",
            check(|redis, value| {
                let deadline = redis.now() + TTL;
                let is_mine = redis
                    .set_nx(value, TTL)
                    .or_else(|Timeout| redis.get().map(|holder| holder == Some(value)));
                (is_mine == Ok(true)).then_some(deadline)
            }),
            GIVES_UP,
        ),
        one(
            "GET のタイムアウトを、他人のキーとみなす。",
            check(|redis, value| {
                let deadline = redis.now() + TTL;
                while redis.set_nx(value, TTL).is_err() {}
                (redis.get() == Ok(Some(value))).then_some(deadline)
            }),
            ORPHAN,
        ),
    ]
}
