// 解答とは書き方の違う正解。検査がこれも通すことを、`tests/answers.rs` が確かめる。
// 新しい順に並べ、先頭の行と違うものを修復する。
fn read(answers: &[Row]) -> (u64, Vec<Row>) {
    let mut rows = answers.to_vec();
    rows.sort_by_key(|row| std::cmp::Reverse((row.token, row.counter)));
    let repaired = |row: &Row| Row { replica: row.replica, ..rows[0] };
    let stale = rows.iter().filter(|row| **row != repaired(row));
    (rows[0].stock, stale.map(repaired).collect())
}
