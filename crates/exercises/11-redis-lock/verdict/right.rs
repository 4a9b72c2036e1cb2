// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// どちらのキーも、相手の応答の時刻までに消えられなければ、誤りとする。
fn is_broken(a: Grant, b: Grant, ttl: u64) -> bool {
    let is_gone = |it: Grant, now| it.sent + ttl <= now || it.released.is_some_and(|at| at <= now);
    !is_gone(a, b.answered) && !is_gone(b, a.answered)
}
