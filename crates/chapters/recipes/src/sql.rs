//! PostgreSQL と MySQL のレシピの表。記録は、`tests/sql` が取る。

use chart::Table;
use golden::{Chapter, Provenance, TableSource};

/// このページの表を、`chapter` に足す。
pub(crate) fn add(chapter: &mut Chapter) {
    chapter.tables.extend([
        recorded("defences", include_str!("../recorded/defences.json")),
        recorded("overlap", include_str!("../recorded/overlap.json")),
    ]);
}

/// `json` はセルの行の並びで、最初の行が見出しである。
fn recorded(name: &str, json: &'static str) -> TableSource {
    TableSource::new(name, Provenance::Recording, move || {
        let rows: Vec<Vec<String>> = golden::read("crates/chapters/recipes/recorded", json)?;
        let mut rows = rows.into_iter();
        Ok(Table { header: rows.next().unwrap_or_default(), rows: rows.collect() })
    })
}
