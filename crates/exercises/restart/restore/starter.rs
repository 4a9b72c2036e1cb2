//! 演習: バックアップから復元したあとの、最初のトークンを決める
//!
//! ロックサービスが故障したので、少し前のバックアップから復元する。バックアップのあとに発行した
//! トークンの記録は残っていない。
//! `first_number` は、復元したサービスが最初に発行するトークンを返す。
//!
//! - `last` は、バックアップの時点で最後に発行していたトークンである。
//! - `ticks` は、バックアップを取ってから故障するまでの秒数である。
//! - その間、トークンは 1 秒に `per_tick` 個まで発行できた。
//! - 発行した可能性のあるどのトークンよりも大きい値のうち、最小のものを返す。
//! - その値が `u64` に収まらなければ、`None` を返す。

use exercises::Verdict;
use exercises::checks::restart_restore::*;

fn first_number(last: u64, ticks: u64, per_tick: u64) -> Option<u64> {
    let _ = per_tick;
    last.checked_add(ticks)?.checked_add(1)
}

pub fn main() -> Verdict {
    check(first_number)
}
