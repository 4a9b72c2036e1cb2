//! 演習: 中の見えないロックから、不具合を見つけるテストを書く
//!
//! `is_broken` は、誰も持っていないロックを操作して、不具合があれば `true` を返す。
//! 正しいロックには、必ず `false` を返す。正しいロックは、次のように動く。
//!
//! - 取得は、持ち主がいないときだけ成功する。
//! - 延長と解放が効くのは、持ち主が送ったときだけである。解放すれば、すぐに空く。
//! - 取得か延長から `TTL`(10)がたつまでは失効しない。失効は遅れてもよいが、`2 * TTL` がたてば失効している。
//!
//! 不具合のあるロックは 5 種類ある。どれも、持ち主がいる間の取得は拒否し、持ち主の解放では空く。
//!
//! - 失効しない。
//! - 失効したクライアントの解放で、次の持ち主のロックが空く。
//! - 失効したクライアントの延長が、次の持ち主がいるのに成功する。
//! - 延長に成功と答えるのに、期限が延びない。
//! - 期限より 1 だけ早く失効する。
//!
//! ```text
//! lock.acquire(A) -> bool    lock.renew(A) -> bool    lock.release(A)    lock.wait(ticks)
//! ```
//!
//! 時刻は `wait` でだけ進む。一度も取得していないクライアントの延長と解放は、どのロックでも何もしない。

use exercises::Verdict;
use exercises::checks::redis_lock_scenario::{Lock, TTL, check};
use sim::Client::*;

fn is_broken(lock: &mut Lock) -> bool {
    lock.acquire(A);
    lock.wait(TTL);
    !lock.acquire(B)
}

pub fn main() -> Verdict {
    check(is_broken).into()
}
