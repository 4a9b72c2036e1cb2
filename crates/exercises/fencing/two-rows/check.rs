//! 2 つの行の最大のトークンと、書き込みのトークンの組をすべて試す。

use crate::Verdict;
use crate::judge::{case, tuples};

/// トークンを比べる行。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// これまでに受理した、最大のトークン
    pub max: u64,
    /// 最後に書かれた値
    pub value: u64,
}

const HALF: &str = "送金の片方だけが書かれるので、引いた額と足した額が合わなくなる。";
const ZOMBIE: &str = "古い持ち主の送金を書くので、新しい持ち主の書いた残高が消える。";
const DENIED: &str =
    "どちらの行から見ても古くない送金を書かないので、正しい持ち主の処理が進まない。";
const UNFENCED: &str = "行のトークンが正しくないので、次に届く書き込みの新旧を見分けられない。";
const MISREPORTED: &str = "戻り値が行と合わないので、呼び出し側が送金の成否を取り違える。";

/// 答えを確かめる。
pub fn check(transfer: fn(&mut Row, &mut Row, u64, u64) -> bool) -> Verdict {
    for [from_max, to_max, token] in tuples(&[1, 2, 3, 1 << 32, u64::MAX]) {
        let mut from = Row { max: from_max, value: 0 };
        let mut to = Row { max: to_max, value: 0 };
        let value = 500;
        let mut case = case!(from, to, token, value);
        let accepted = case.ask(|| transfer(&mut from, &mut to, token, value))?;
        case.note(format!("そのあとの行: {from:?}、{to:?}"));
        let is_current = token >= from_max.max(to_max);
        let maxima = if is_current { (token, token) } else { (from_max, to_max) };
        let harm = match from.value == value {
            _ if from.value != to.value => HALF,
            true if !is_current => ZOMBIE,
            false if is_current => DENIED,
            _ if (from.max, to.max) != maxima => UNFENCED,
            _ if accepted != is_current => MISREPORTED,
            _ => continue,
        };
        return case.fail(harm);
    }
    Ok(())
}
