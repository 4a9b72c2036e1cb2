//! レシピの図と表を、モデルと、本物のサーバーで試した記録から作る。サーバーは動かさない。
//!
//! モデルは、定期実行ジョブ([`scheduler`])と、キューから受け取る注文([`Way`])の 2 つである。
//! アウトボックスは、NServiceBus のものにならった。
//!
//! 本文に載せたコードは `book/files` にあり、クレート `recipe-tests` がそのまま実行する。
//! 結果は `recorded/` にあり、`INSTA_UPDATE=always .ci/labs` で取り直す。
//! どの記録をどの表にするかは、`tests/figures.rs` にある。
//!
//! 初めに読むのは、定期実行ジョブの `scheduler.rs` である。

mod consumer;
pub mod crashes;
pub mod handover;
pub mod scheduler;

pub use consumer::{Endings, Shop, Step, Way};
