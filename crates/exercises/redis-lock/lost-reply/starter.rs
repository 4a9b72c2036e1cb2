//! 演習: 応答が失われても、空いているロックを取得する
//!
//! `acquire` は、乱数 `value` でロックの取得を試みる。取得できたら、使ってよい期限の時刻を返す。
//! いまのコードはタイムアウトしたらリトライするが、誰も使っていないロックを「使用中」と答えることがある。
//!
//! - どのコマンドも、合わせて 2 回までタイムアウトする。サーバーに届かなかったのか、実行されて応答だけが
//!   失われたのかは分からない。タイムアウトしたコマンドが、あとから届くことはない。
//! - タイムアウトを待つ間に時刻が 3 進み、ロックが空いていれば、別のクライアントが取得することもある。
//! - `None` を返してよいのは、別のクライアントのキーがあるときだけである。
//! - 期限は、キーが失効する時刻より遅くしない。ただし、呼ばれた時刻から `TTL`(10)の間は使えるようにする。
//!
//! ```text
//! redis.now()                  -> u64                           // いまの時刻
//! redis.set_nx(value, ttl)     -> Result<bool, Timeout>         // SET NX PX
//! redis.get()                  -> Result<Option<u64>, Timeout>  // GET
//! redis.expire_if(value, ttl)  -> Result<bool, Timeout>         // 値が同じなら、期限を今から ttl 先にする
//! ```

use exercises::Verdict;
use exercises::checks::redis_lock_lost_reply::{Redis, TTL, check};

fn acquire(redis: &mut Redis, value: u64) -> Option<u64> {
    loop {
        let sent = redis.now();
        if let Ok(is_written) = redis.set_nx(value, TTL) {
            return is_written.then_some(sent + TTL);
        }
    }
}

pub fn main() -> Verdict {
    check(acquire).into()
}
