// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 本文の式のとおりに、和に速さの比を掛ける。
fn lease_needed(timing: Timing, fast: u64, slow: u64) -> u64 {
    let busy = timing.retry_period + 2 * timing.renew_deadline + timing.stop + 1_000;
    (busy as f64 * (fast as f64 / slow as f64) / 1e3).ceil() as u64 * 1_000
}
