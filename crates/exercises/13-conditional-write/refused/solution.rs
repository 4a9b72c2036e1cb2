/// バージョンからは誰が書いたか分からないので、まず注文の記録を調べ、次にトークンを比べる。
fn next(row: &Row, attempt: &Attempt) -> Next {
    if row.orders.contains(&attempt.order) {
        return Next::Done;
    }
    if row.token > attempt.token { Next::Stop } else { Next::Redo }
}
