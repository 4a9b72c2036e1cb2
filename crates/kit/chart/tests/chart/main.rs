//! データの読み方、文字の図、図の組み立て、2 つの SVG、コマの規則。1 つの規則に 1 つのテスト。

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "テストの中だけでなく道具の中でも、失敗の知らせ方として unwrap と panic を使う"
)]

mod effects;
mod element;
mod examples;
mod faults;
mod frames;
mod horizontal;
mod invented;
mod json;
mod layout;
mod ordinary;
mod parsed;
mod pen;
mod phrases;
mod plot;
mod samples;
mod svg;
mod table;
mod text;
mod vertical;
