//! `book/recipes_objects.md` の図と表。

use chart::Table;
use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, TableSource};

use crate::record::{Outcome, table};

const FAULTS: &str = include_str!("../recorded/objects.json");
const LIMITS: &str = include_str!("../recorded/objects_limits.json");
const STATUSES: &str = include_str!("../recorded/objects_statuses.json");

pub fn add(mut chapter: Chapter) -> Chapter {
    let source =
        |name, json| TableSource::new(name, Recording, move || Ok(table("状況", &recorded(json)?)));
    chapter.tables.extend([
        source("objects", FAULTS),
        source("objects_limits", LIMITS),
        TableSource::new("objects_statuses", Recording, statuses),
    ]);
    chapter
}

fn recorded(json: &str) -> Result<Vec<Outcome>, ChapterError> {
    golden::read("recorded", json)
}

fn statuses() -> Result<Table, ChapterError> {
    let named = |it: Outcome| Outcome { column: it.server.clone(), ..it };
    Ok(table("PUT", &recorded(STATUSES)?.into_iter().map(named).collect::<Vec<_>>()))
}
