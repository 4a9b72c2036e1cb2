//! プレイグラウンドのテスト。

mod levels;
mod session;
mod sliders;
