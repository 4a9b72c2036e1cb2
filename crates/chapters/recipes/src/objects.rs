//! S3 のレシピを MinIO で動かした表。

use chart::Table;
use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, TableSource};

use crate::record::{Outcome, table};

const FAULTS: &str = include_str!("../recorded/objects.json");
const STATUSES: &str = include_str!("../recorded/objects_statuses.json");

/// このページの表を、`chapter` に足す。
pub(crate) fn add(chapter: &mut Chapter) {
    chapter.tables.extend([
        TableSource::new("objects", Recording, || Ok(table("状況", &recorded(FAULTS)?))),
        TableSource::new("objects_statuses", Recording, statuses),
    ]);
}

fn recorded(json: &str) -> Result<Vec<Outcome>, ChapterError> {
    golden::read("recorded", json)
}

/// 条件つきの PUT に返ったステータス。列の見出しは、サーバーの名前にする。
fn statuses() -> Result<Table, ChapterError> {
    let mut outcomes = recorded(STATUSES)?;
    for outcome in &mut outcomes {
        outcome.column.clone_from(&outcome.server);
    }
    Ok(table("PUT", &outcomes))
}
