/// トークン、シーケンス番号の順に比べ、古い行を返したレプリカにだけ、最新の行をそのまま書き戻す。
fn read(answers: &[Row]) -> (u64, Vec<Row>) {
    let version = |row: &Row| (row.token, row.counter);
    let mut newest = answers[0];
    for answer in answers {
        if version(answer) > version(&newest) {
            newest = *answer;
        }
    }
    let stale = answers.iter().filter(|answer| version(answer) < version(&newest));
    let repairs = stale.map(|answer| Row { replica: answer.replica, ..newest });
    (newest.stock, repairs.collect())
}
