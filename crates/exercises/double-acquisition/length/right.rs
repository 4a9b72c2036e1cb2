// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 上限までは延ばさず、防げる停止をすべて防ぐ、最短の長さを選ぶ。
fn choose(pauses: &[u64], limit: u64) -> Choice {
    let (covered, breaking): (Vec<u64>, _) = pauses.iter().partition(|&&pause| pause < limit);
    Choice { length: covered.into_iter().max().unwrap_or(0) + 1, breaking }
}
