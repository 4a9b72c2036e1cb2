//! 演習: 履歴からロックの誤りだと言い切れるかを判定する
//!
//! `a` と `b` は、2 人のクライアントが同じロックの取得に成功した記録である。
//! どちらが先かは決まっていない。
//! `is_broken` は、正しいロックではこの記録になりえないときだけ `true` を返す。
//!
//! - サーバーがキーを書いた時刻は、`sent` 以上 `answered` 以下のどこかで、記録からは分からない。
//! - キーは、書かれてから `ttl` だけたった時刻に失効する。
//!   ちょうどその時刻には、次の取得が成功してよい。
//! - `released` は解放を送った時刻である。解放でキーが消えるのは、その時刻以降である。
//! - 応答は、送ってから `ttl` がたつ前に届いている。解放を送るのは、応答が届いた時刻より後である。
//! - 時刻はすべて 1 つの時計で測る。単位はミリ秒で、どの値も 2 の 62 乗を超えない。
//!
//! ```text
//! struct Grant { sent: u64, answered: u64, released: Option<u64> }
//! ```

use exercises::Verdict;
use exercises::checks::redis_lock_verdict::*;

fn is_broken(a: Grant, b: Grant, ttl: u64) -> bool {
    let end = |grant: Grant| grant.released.unwrap_or(grant.answered + ttl);
    a.answered < end(b) && b.answered < end(a)
}

pub fn main() -> Verdict {
    check(is_broken)
}
