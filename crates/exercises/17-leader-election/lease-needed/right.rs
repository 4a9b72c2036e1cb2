// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 本文の式のとおりに、和に速さの比を掛ける。
fn lease_needed(timing: Timing, fast: u64, slow: u64) -> u64 {
    let busy = timing.retry_period + timing.renew_deadline + timing.stop;
    (busy as f64 * (fast as f64 / slow as f64)).ceil() as u64
}
