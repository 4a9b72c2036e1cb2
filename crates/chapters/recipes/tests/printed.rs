//! 4 つの言語のレシピとステップ 11 の解答に、空白を除いて同じ SQL が入っていることを確かめる。

const RECIPE: &str = include_str!("../../../../book/files/lease.py");
const SOLUTION: &str = include_str!("../src/postgres.sql");

/// 空白と改行をすべて除く。
fn squeeze(text: &str) -> String {
    text.split_whitespace().collect()
}

/// 解答は、レシピの文の後ろに、応答のための `RETURNING` と、プロトコルの求める条件を足してある。
#[test]
fn step_11_shares_its_updates_with_the_recipe() {
    // レシピにだけあるロック待ちの上限を除き、テーブルとキーを解答のものにそろえる。
    let recipe = RECIPE
        .replace("FROM set_config('lock_timeout', '2s', true)", "")
        .replace("{table}", "items")
        .replace("{key}", "sku = :sku");
    let solution = squeeze(SOLUTION);
    // 解答の見出しと、レシピでの名前。RELEASE は引数ではなく定数なので、`=` の前に空白がある。
    for (verb, name) in [
        ("ACQUIRE", "acquire"),
        ("RENEW", "renew"),
        ("RELEASE", "RELEASE "),
        ("REGISTER", "register"),
    ] {
        // 最初の定義(PostgreSQL 用)の、三重引用符の中を取り出す。
        let definition = recipe.split(&format!("{name}=")).nth(1).unwrap();
        let sql = definition.split(r#"""""#).nth(1).unwrap();
        assert!(solution.contains(&format!("--{verb}{}", squeeze(sql))), "{sql}");
    }
}

/// レシピの書き込みはバージョンも比べるので、`APPLY` と同じ文にはならない。
/// トークンの条件があることを、直接確かめる。
#[test]
fn step_11_writes_the_stock_only_under_the_token() {
    let (_, write) = SOLUTION.split_once("UPDATE items SET stock").unwrap();
    let (write, _) = write.split_once(';').unwrap();
    assert!(write.ends_with("AND fence_token <= :token"), "古いトークンでも書ける: {write}");
}

#[test]
fn every_file_holds_the_same_sql() {
    let others = [
        include_str!("../../../../book/files/lease.ts"),
        include_str!("../../../../book/files/lease.go"),
        include_str!("../../../../book/files/Leases.java"),
    ];
    // 名前つきのパラメーターか `{key}` を含む文字列を、SQL とみなす。
    let is_sql = |it: &&str| it.contains("= :") || it.contains("(:") || it.contains("{key}");
    // SQL は、最初の定数 TRIES より前にまとめてある。
    let (head, _) = RECIPE.split_once("TRIES").unwrap();
    let statements: Vec<_> = head.split('"').filter(is_sql).collect();
    // 抜き出しに失敗して、何も比べないまま通るのを防ぐ。
    assert_eq!(statements.len(), 17);
    for file in others.map(squeeze) {
        for sql in &statements {
            assert!(file.contains(&squeeze(sql)), "{sql}");
        }
    }
}
