//! プレイグラウンドのテスト。

mod levels;
mod session;
