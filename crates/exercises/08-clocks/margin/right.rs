// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// ドリフトの分を切り上げ、時計の切り捨ての 1 ミリ秒を足して、マージンとして引く。
fn usable(length: i64, ppm: i64) -> i64 {
    let fast = 1_000_000 + ppm;
    let drift = (2 * length * ppm + fast - 1) / fast;
    length - (drift + 1)
}
