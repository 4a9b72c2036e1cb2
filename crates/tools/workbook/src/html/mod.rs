//! HTML を書くときの文字の扱いと、できた HTML の読み取り。

pub(crate) mod rendered;
pub(crate) mod splicer;
pub(crate) mod tokens;
pub(crate) mod typography;
