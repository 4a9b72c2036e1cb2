//! すべての課題。部ごとに 1 つのファイルにある。

mod part1;

use crate::level::Level;

/// すべての課題。本に出てくる順で、図鑑とサンドボックスが最後に来る。
#[must_use]
pub fn all() -> Vec<Level> {
    [part1::levels()].into_iter().flatten().collect()
}
