//! 前処理がページのほかに作るファイル。検索の索引、ページごとの説明、コメントを除いた CSS である。

pub mod search;
pub mod styles;
pub(crate) mod summaries;
