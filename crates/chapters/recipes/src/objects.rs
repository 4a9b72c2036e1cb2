//! `book/recipes_objects.md` の図と表。

use golden::Chapter;

pub fn add(chapter: Chapter) -> Chapter {
    chapter
}
