//! 3 つの引数の組を、小さい値と型の端ですべて試す。

use crate::Verdict;
use crate::judge::{case, tuples};

const REUSED: &str = "発行済みかもしれないトークンから始めるので、\
    在庫の行が、障害の前とあとの持ち主を見分けられない。";
const WASTED: &str = "必要より先までトークンを飛ばすので、復元のたびにトークンを無駄にする。";
const STOPPED: &str =
    "まだ発行できるのにトークンが尽きたと答えるので、復元しても誰も取得できない。";

/// 答えを確かめる。
pub fn check(first_number: fn(u64, u64, u64) -> Option<u64>) -> Verdict {
    let edges = tuples(&[0, 1, 2, 7, 1 << 32, u64::MAX - 1, u64::MAX]);
    // 読みやすい反例が先に見つかるように、現実的な値を最初に試す。
    for [last, ticks, per_tick] in [vec![[1_000, 60, 5]], edges].concat() {
        // 発行した可能性のある最大のトークン。あふれないように `u128` で求める。
        let highest = u128::from(last) + u128::from(ticks) * u128::from(per_tick);
        let mut case = case!(last, ticks, per_tick);
        match case.ask(|| first_number(last, ticks, per_tick))?.map(u128::from) {
            Some(first) if first <= highest => return case.fail(REUSED),
            Some(first) if first > highest + 1 => return case.fail(WASTED),
            None if highest < u64::MAX.into() => return case.fail(STOPPED),
            _ => {}
        }
    }
    Ok(())
}
