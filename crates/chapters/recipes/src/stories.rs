//! この章が本に載せる図と表。

use golden::Chapter;

use crate::{kubernetes, objects, sql};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let mut chapter = Chapter { name: "recipes", ..Chapter::default() };
    sql::add(&mut chapter);
    kubernetes::add(&mut chapter);
    objects::add(&mut chapter);
    chapter
}
