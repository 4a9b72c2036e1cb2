// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 2 つの行をまとめて比べ、書いた行をもう一方にコピーする。
fn transfer(from: &mut Row, to: &mut Row, token: u64, value: u64) -> bool {
    let accepted = [&from, &to].iter().all(|row| row.max <= token);
    if accepted {
        *from = Row { max: token, value };
        *to = *from;
    }
    accepted
}
