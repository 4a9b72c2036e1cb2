//! 短いリースと範囲の端を、いくつものドリフトで試す。

use crate::Verdict;
use crate::judge::case;

const MILLION: i128 = 1_000_000;
const YEAR: i128 = 365 * 24 * 60 * 60 * 1_000;
/// 丸め方の違いとして許す差。単位はミリ秒。
const SLACK: i128 = 2;

const DRIFT: &str =
    "ロックサービスの時計が速く、自分の時計が遅いと、失効したリースで在庫を書き換えてしまう。";
const TRUNCATED: &str =
    "ロックサービスが値の変わる寸前に時計を読むと、処理をやめる直前に失効し、二重取得が起きうる。";
const SHORT: &str = "マージンが大きすぎるので、まだ安全に使えるのに注文の処理をやめてしまう。";

/// 答えを確かめる。`N` は、いまの問題では `i64`、6.0 の問題では `u64` である。
pub fn check<N: TryFrom<i128> + Into<i128>>(usable: fn(N, N) -> N) -> Verdict {
    for length in [30_000, YEAR - 1, YEAR].into_iter().chain(1..=300) {
        for ppm in [500, 0, 1, 100, 10_000, 200_000, 500_000, MILLION - 1] {
            // サービスの速い時計が `length` 進む間に、自分の遅い時計が進む長さ。
            let slowed = |length| length * (MILLION - ppm) / (MILLION + ppm);
            let mut case = case!(length, ppm);
            let (Ok(typed_length), Ok(typed_ppm)) = (length.try_into(), ppm.try_into()) else {
                return case.fail("この入力が、引数の型に収まらない。型を i64 に戻す。");
            };
            match case.ask(|| usable(typed_length, typed_ppm).into())?.max(0) {
                given if given > slowed(length) => return case.fail(DRIFT),
                given if given > slowed(length - 1) => return case.fail(TRUNCATED),
                given if given + SLACK < slowed(length - 1) => return case.fail(SHORT),
                _ => {}
            }
        }
    }
    Ok(())
}
