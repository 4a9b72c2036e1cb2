//! ひな型の SQL の事故の記録と、ステップ 11 の解答の判定。

use std::path::Path;

use anyhow::Result;

/// ページにある、コマンドの出力を取り直すコマンド。PostgreSQL が要る。
const RENEW: &str =
    "INSTA_UPDATE=always cargo test -p tests --test track -- --ignored runs_on_postgres";

/// ひな型の SQL で `cargo accident 11` を動かした記録。解答の SQL の記録も、同じコマンドが取る。
#[test]
fn the_sql_is_the_recorded_code() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let snapshot = include_str!("../../../../tests/snapshots/track__accident_11.snap");
    pinning::announce(snapshot.rsplit("---").next().unwrap_or(snapshot));
    let list = "crates/chapters/12-postgres-lease/recorded/transcripts.sources";
    Ok(pinning::check_sources(list, RENEW)?)
}

/// `cargo judge 11` と同じ判定にかける。
#[test]
#[ignore = "PostgreSQL のサーバーが要る。-- --ignored をつけて動かす"]
fn the_sql_keeps_the_lease_and_the_stock_on_real_postgres() {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/postgres.sql");
    if let Err(report) = track::judge::sql::check(&script) {
        panic!("{report}");
    }
}
