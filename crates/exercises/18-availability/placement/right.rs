// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 先頭のいくつかを除いた残りが、過半数である場合を数える。
fn tolerated(zones: &[usize]) -> usize {
    let nodes: usize = zones.iter().sum();
    (1..zones.len()).filter(|&down| 2 * zones[down..].iter().sum::<usize>() > nodes).count()
}
