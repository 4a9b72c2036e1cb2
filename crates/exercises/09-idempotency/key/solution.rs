/// 処理を特定する 3 つのフィールドだけを、区切り文字でつなぐ。
fn key(attempt: &Attempt) -> String {
    let Attempt { order, part, kind, .. } = attempt;
    return format!("order-{order}/part-{part}/{kind}");
}
