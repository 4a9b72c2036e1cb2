// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 途中であふれたら最大値にしておき、最後に 1 を足すところで `None` にする。
fn first_number(last: u64, ticks: u64, per_tick: u64) -> Option<u64> {
    last.saturating_add(ticks.saturating_mul(per_tick)).checked_add(1)
}
