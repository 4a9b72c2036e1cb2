//! 3 エントリまでのログと、5 ノードまでの一致する位置の組をすべて試す。

use crate::Verdict;
use crate::judge::{case, sequences};

type Answer = fn(&[u64], u64, &[usize], usize) -> usize;

const BACK: &str = "コミットインデックスが戻るので、成功を返した取得が、未コミットの扱いになる。";
const MINORITY: &str = "過半数にないエントリをコミットするので、\
    リーダーが替わると A の取得が消え、B も取得できてしまう。";
const OLDER: &str = "前のタームのエントリを過半数にあるだけでコミットするので、\
    成功を返した取得を、次のリーダーが上書きしうる。";
const LEFT: &str =
    "コミットできるエントリを残すので、過半数が動いているのに、取得の応答が返らない。";

/// 答えを確かめる。
pub fn check(commit: Answer) -> Verdict {
    // たいていの誤りは、読みやすい 3 ノードの場合で分かる。
    for matched in [[1, 0], [0, 0], [2, 0]] {
        judge(commit, &[1, 3], 3, &matched, 0)?;
    }
    for log in sequences(&[1, 3], 3).into_iter().filter(|log| log.is_sorted()) {
        let positions: Vec<usize> = (0..=log.len()).collect();
        for matched in sequences(&positions, 4) {
            for &committed in &positions {
                judge(commit, &log, 3, &matched, committed)?;
            }
        }
    }
    judge(commit, &[999, 1_000, 1_000], 1_000, &[2, 0], 0)
}

fn judge(commit: Answer, log: &[u64], term: u64, matched: &[usize], committed: usize) -> Verdict {
    let is_on_majority = |index| {
        let copies = matched.iter().chain([&log.len()]).filter(|&&end| end >= index).count();
        2 * copies > matched.len() + 1
    };
    let can_commit = |index| is_on_majority(index) && log[index - 1] == term;
    let mut case = case!(log, term, matched, committed);
    match case.ask(|| commit(log, term, matched, committed))? {
        given if given < committed => case.fail(BACK),
        given if given > committed && !is_on_majority(given) => case.fail(MINORITY),
        given if given > committed && !can_commit(given) => case.fail(OLDER),
        given if (given + 1..=log.len()).any(can_commit) => case.fail(LEFT),
        _ => Ok(()),
    }
}
