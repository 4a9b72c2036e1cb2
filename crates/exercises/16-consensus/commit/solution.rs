/// 未コミットのエントリを後ろから調べ、過半数にある現在のタームのエントリを探す。
fn commit(log: &[u64], term: u64, matched: &[usize], committed: usize) -> usize {
    let nodes = matched.len() + 1;
    let copies = |index| 1 + matched.iter().filter(|&&length| length >= index).count();
    // 前のタームのエントリは、過半数にあっても、
    // 最後のエントリのタームがより新しい候補者に上書きされうる。
    (committed + 1..=log.len())
        .rfind(|&index| log[index - 1] == term && copies(index) > nodes / 2)
        .unwrap_or(committed)
}
