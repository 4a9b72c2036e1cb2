//! 短い記録の組をすべて試す。
//! 正しい判定は、区間の式ではなく、サーバーが実行した時刻の総当たりで求める。

use crate::Verdict;
use crate::judge::{case, tuples};

/// 成功した取得の記録。時刻の単位はミリ秒。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grant {
    /// 取得を送った時刻
    pub sent: u64,
    /// 成功の応答が届いた時刻
    pub answered: u64,
    /// 解放を送った時刻。送っていなければ `None`
    pub released: Option<u64>,
}

/// キーの TTL。単位は、総当たりに使う小さい時刻と同じである。
const TTL: u64 = 3;
/// 試す記録の、最後の時刻。
const LAST: u64 = 6;

const ACCUSES: &str =
    "正しいロックでも起きる記録を誤りと判定するので、応答や処理が遅れただけで CI が落ちる。";
const MISSES: &str =
    "正しいロックでは起きない記録を見逃すので、2 人に同時に渡すロックが検査を通ってしまう。";

/// 答えを確かめる。
pub fn check(is_broken: fn(Grant, Grant, u64) -> bool) -> Verdict {
    // 読みやすい秒単位のあとで、大きい時刻での 1 ミリ秒の差を試す。
    for (unit, from) in [(1_000, 0), (1, 1_800_000_000_000)] {
        for [a, b] in tuples(&grants()) {
            // 総当たりは小さい時刻のまま行い、答えには、単位と起点を変えた記録を渡す。
            let is_possible = can_precede(a, b) || can_precede(b, a);
            let at = |time| from + time * unit;
            let [a, b] = [a, b].map(|it| Grant {
                sent: at(it.sent),
                answered: at(it.answered),
                released: it.released.map(at),
            });
            let ttl = TTL * unit;
            let mut case = case!(a, b, ttl);
            match case.ask(|| is_broken(a, b, ttl))? {
                true if is_possible => return case.fail(ACCUSES),
                false if !is_possible => return case.fail(MISSES),
                _ => {}
            }
        }
    }
    Ok(())
}

/// 問題の前提を満たす、すべての記録。応答は TTL がたつ前に届き、解放はそのあとに送る。
fn grants() -> Vec<Grant> {
    let mut all = Vec::new();
    for sent in 0..LAST {
        for answered in sent..LAST.min(sent + TTL) {
            let releases = [None].into_iter().chain((answered + 1..=LAST).map(Some));
            all.extend(releases.map(|released| Grant { sent, answered, released }));
        }
    }
    all
}

/// `first` のキーが消えてから `second` を実行したと、説明できるか。
fn can_precede(first: Grant, second: Grant) -> bool {
    // サーバーが取得を実行した時刻は、送信から応答までのどこでもありうる。
    (first.sent..=first.answered).any(|written| {
        let is_free = |now| written + TTL <= now || first.released.is_some_and(|at| at <= now);
        (second.sent..=second.answered).any(is_free)
    })
}
