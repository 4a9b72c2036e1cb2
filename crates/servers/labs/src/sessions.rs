//! ワーカーのプロセスを使わない実験の表。
//! 記録は、`tests/sessions` と `tests/programs/stall.rs` が取る。

use chart::Table;
use golden::{ChapterError, Provenance, TableSource};

/// どれも、表の名前と行の組の配列である。同じ名前の最初の行が、見出しになる。
const RECORDS: [&str; 4] = [
    include_str!("../recorded/sessions/etcd.json"),
    include_str!("../recorded/sessions/failover.json"),
    include_str!("../recorded/sessions/mysql.json"),
    include_str!("../recorded/sessions/postgres.json"),
];

pub(crate) fn tables() -> [TableSource; 6] {
    [
        "mysql_snapshot",
        "mysql_reads",
        "mysql_rows",
        "postgres_phantoms",
        "postgres_failover",
        "etcd_stall",
    ]
    .map(|name| TableSource::new(name, Provenance::Recording, move || table(name)))
}

fn table(name: &str) -> Result<Table, ChapterError> {
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for json in RECORDS {
        all.extend(golden::read::<Vec<_>>("crates/servers/labs/recorded/sessions", json)?);
    }
    let mut rows = all.into_iter().filter(|(table, _)| table == name).map(|(_, row)| row);
    let header = rows.next().ok_or_else(|| ChapterError::NotFound(format!("記録 {name} ")))?;
    Ok(Table { header, rows: rows.collect() })
}
