//! `book/recipes_outbox.md` の図と表。

use golden::Chapter;

use crate::record::by_server;

pub fn add(mut chapter: Chapter) -> Chapter {
    chapter.tables.extend([
        by_server("outbox", "書き方", include_str!("../recorded/outbox.json")),
        by_server("outbox_rollout", "入れ替え方", include_str!("../recorded/outbox_rollout.json")),
        by_server("keys", "書き方", include_str!("../recorded/keys.json")),
    ]);
    chapter
}
