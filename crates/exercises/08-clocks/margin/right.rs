// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// ドリフトの分を切り上げ、時計の切り捨ての 1 ミリ秒を足して、マージンとして引く。
// `u64` は、6.0 の問題の型である。
fn usable(length: u64, ppm: u64) -> u64 {
    let margin = (2 * length * ppm).div_ceil(1_000_000 + ppm) + 1;
    length.saturating_sub(margin)
}
