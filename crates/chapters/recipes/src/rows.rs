//! `book/recipes.md` の図と表。

use golden::Chapter;

use crate::record::by_server;

pub fn add(mut chapter: Chapter) -> Chapter {
    chapter.tables.extend([
        by_server("row_lock", "書き方", include_str!("../recorded/row_lock.json")),
        by_server("version", "書き方", include_str!("../recorded/version.json")),
        by_server(
            "version_rollout",
            "混在するコード",
            include_str!("../recorded/version_rollout.json"),
        ),
    ]);
    chapter
}
