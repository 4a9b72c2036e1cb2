//! この章が本に載せる図と表。

use golden::Chapter;

use crate::{kubernetes, lease, objects, outbox, redis, rows};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let pages = [rows::add, lease::add, outbox::add, redis::add, kubernetes::add, objects::add];
    pages.iter().fold(Chapter { name: "recipes", ..Chapter::default() }, |it, add| add(it))
}
