// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 一致する長さを並べ、過半数が持つ最後のエントリだけを調べる。
fn commit(log: &[u64], term: u64, matched: &[usize], committed: usize) -> usize {
    let mut lengths = [matched, &[log.len()]].concat();
    lengths.sort_unstable();
    let shared = lengths[matched.len() / 2];
    if log[..shared].last() == Some(&term) { shared.max(committed) } else { committed }
}
