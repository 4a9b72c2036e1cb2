//! プレイグラウンドのテスト。

mod cover;
mod levels;
mod session;
mod sliders;
mod transcript;
mod world;
