//! 楽観ロックと条件つきの書き込み。「読んだときのままなら書く」という条件を、資源の側に判定させる。
//!
//! この章の規則は `sql/` の文で、判定するのは本物のデータベースである。このクレートは、
//! それを動かした記録を図と表にする。条件をつけられない API だけは、モデルで動かす。
//!
//! ```
//! let chapter = conditional_write::chapter();
//! let zombie = (chapter.timelines[0].make)()?;
//! assert_eq!(zombie.steps[7].verdict(), Some(("更新 0 行", false)), "持ち主のほうが拒否される");
//! # Ok::<(), golden::ChapterError>(())
//! ```

mod mall;
mod stories;

pub use stories::chapter;
