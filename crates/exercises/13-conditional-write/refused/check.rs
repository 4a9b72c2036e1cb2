//! 読み直した行と、失敗した書き込みの組を、小さい値と型の端ですべて試す。

use crate::Verdict;
use crate::judge::{case, tuples};

/// 読み直した在庫の行。
#[derive(Clone, Debug)]
pub struct Row {
    /// 書き込みのたびに進む番号
    pub version: u64,
    /// これまでの最大のトークン
    pub token: u64,
    /// 処理済みの注文
    pub orders: Vec<u64>,
}

/// 更新が 0 行だった書き込み。
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    /// 引こうとした注文
    pub order: u64,
    /// 条件にしたバージョン
    pub version: u64,
    /// 自分のトークン
    pub token: u64,
}

/// 次の行動。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// 完了とする
    Done,
    /// 処理をやめる
    Stop,
    /// 読み直した行から、やり直す
    Redo,
}

const OVERSOLD: &str =
    "在庫を引いていない注文を処理済みとして扱うので、在庫のない商品が発送待ちになる。";
const DROPPED: &str = "在庫を引いた注文を失敗として扱うので、確保した商品が出荷されないまま残る。";
const TWICE: &str =
    "処理済みの注文をもう一度引くので、棚に残っている商品が画面では売り切れになる。";
const ZOMBIE: &str = "もう持ち主でないのにリトライを続け、新しい持ち主と同じ注文を取り合う。";
const GAVE_UP: &str = "まだ持ち主なのに処理をやめるので、残りの注文が朝まで手つかずになる。";

/// 答えを確かめる。
pub fn check(next: fn(&Row, &Attempt) -> Next) -> Verdict {
    // `theirs` は行のトークン、`token` は自分のトークンである。
    for [theirs, token] in tuples(&[2, 3, 0, 1_000]) {
        // 自分の注文は 5 で、それを含む列と含まない列を試す。
        for orders in [&[4][..], &[5], &[], &[5, 9], &[9, 5, 4], &[9]] {
            // 条件にしたバージョンは 1 で、行のバージョンはそれより進んでいる。
            for version in [2, 3, 1_000] {
                let row = Row { version, token: theirs, orders: orders.to_vec() };
                let attempt = Attempt { order: 5, version: 1, token };
                let is_done = orders.contains(&attempt.order);
                let is_stale = theirs > token;
                let mut case = case!(row, attempt);
                let harm = match case.ask(|| next(&row, &attempt))? {
                    Next::Done if !is_done => OVERSOLD,
                    Next::Stop if is_done => DROPPED,
                    Next::Stop if !is_stale => GAVE_UP,
                    Next::Redo if is_done => TWICE,
                    Next::Redo if is_stale => ZOMBIE,
                    _ => continue,
                };
                return case.fail(harm);
            }
        }
    }
    Ok(())
}
