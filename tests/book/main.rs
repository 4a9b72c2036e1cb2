//! 本とコードの一致を確かめる。リンクが 1 回で済むように、1 つの実行ファイルにまとめる。

mod agreement;
mod back_matter;
mod breaks;
mod form;
mod glossary;
mod readme;
mod rendered;
