//! 短いリースと範囲の端を、いくつものドリフトで試す。

use crate::Verdict;
use crate::judge::case;

const MILLION: i64 = 1_000_000;
const YEAR: i64 = 365 * 24 * 60 * 60 * 1_000;
/// 丸め方の違いとして許す差。単位はミリ秒。
const SLACK: i64 = 2;

const DRIFT: &str =
    "ロックサービスの時計が速く、自分の時計が遅いと、失効したリースで在庫を書き換えてしまう。";
const TRUNCATED: &str = "割り算の端数か、ロックサービスが値の変わる寸前に時計を読む分のために、\
    処理をやめる直前に失効し、二重取得が起きうる。";
const SHORT: &str = "マージンが大きすぎるので、まだ安全に使えるのに注文の処理をやめてしまう。";

/// 答えを確かめる。
pub fn check(usable: fn(i64, i64) -> i64) -> Verdict {
    for length in [30_000, YEAR - 1, YEAR].into_iter().chain(1..=300) {
        for ppm in [500, 0, 1, 100, 10_000, 200_000, 500_000, MILLION - 1] {
            // サービスの速い時計が `length` 進む間に、自分の遅い時計が進む長さ。
            let slowed = |length| length * (MILLION - ppm) / (MILLION + ppm);
            let mut case = case!(length, ppm);
            let excess = case.ask(|| usable(length, ppm))?.max(0) - slowed(length - 1);
            if excess > 0 {
                let harm = if excess > SLACK { DRIFT } else { TRUNCATED };
                return case.fail(&format!("{excess} ミリ秒長い。{harm}"));
            }
            if excess < -SLACK {
                return case.fail(&format!("最大の長さより {} ミリ秒短い。{SHORT}", -excess));
            }
        }
    }
    Ok(())
}
