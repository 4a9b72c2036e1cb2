//! ステップ 11 の解答を、`cargo judge 11` と同じ判定にかける。

use std::path::Path;

#[test]
#[ignore = "PostgreSQL のサーバーが要る。-- --ignored をつけて動かす"]
fn the_sql_keeps_the_lease_and_the_stock_on_real_postgres() {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/postgres.sql");
    if let Err(report) = track::judge::sql::check(&script) {
        panic!("{report}");
    }
}
