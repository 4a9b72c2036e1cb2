//! 判定、成績表、保存した履歴の規則。

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "テストの中だけでなくヘルパーの中でも、失敗の知らせ方として unwrap と panic を使う"
)]

mod brute_force;
mod card;
mod dice;
mod problems;
mod right_lock;
mod saved;
mod written;
