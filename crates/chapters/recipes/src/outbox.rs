//! `book/recipes_outbox.md` の図と表。

use golden::Chapter;

use crate::record::{by_server, by_server_saying};

pub fn add(mut chapter: Chapter) -> Chapter {
    chapter.tables.extend([
        by_server("outbox", "書き方", include_str!("../recorded/outbox.json")),
        by_server_saying(
            "outbox_rollout",
            "入れ替え方",
            include_str!("../recorded/outbox_rollout.json"),
            "出荷は 1 回",
        ),
        by_server("keys", "書き方", include_str!("../recorded/keys.json")),
    ]);
    chapter
}
