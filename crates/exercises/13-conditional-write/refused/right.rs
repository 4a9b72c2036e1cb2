// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 処理済みかどうかと、トークンが古くないかどうかの組で場合を分ける。
fn next(row: &Row, attempt: &Attempt) -> Next {
    match (row.orders.contains(&attempt.order), attempt.token >= row.token) {
        (true, _) => Next::Done,
        (false, true) => Next::Redo,
        (false, false) => Next::Stop,
    }
}
