//! `book/recipes_redis.md` の図と表。

use golden::Chapter;

pub fn add(chapter: Chapter) -> Chapter {
    chapter
}
