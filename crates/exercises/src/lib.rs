//! 各章の演習。
//!
//! どんな演習があるかは `exercises.toml` に並べる。重いものに頼る演習は、クレート `workshop` か
//! `server-exercises` に置く。一つの演習は次のファイルからなり、
//! 同じ道筋に置く。
//!
//! - `starters/<章>/<名前>.rs`: 問題。読者の写し `answers/<章>/<名前>.rs` のもとになる
//! - `hints/<章>/<名前>.md`: ヒント。`---` だけの行で二段に分かれる
//! - `checks/<章>/<名前>.rs`: 検査。答えを受け取り、合わなければ理由と時系列を返す
//! - `solutions/<章>/<名前>.rs`: 解答
//! - `right/<章>/<名前>.rs`: 別の書き方の正解
//! - `wrong/<章>/<名前>.rs`: よくある誤答と、それが受け取る知らせ
//!
//! ほかのファイルは `tests/parts.rs` が作る。

pub mod checks;
pub mod feedback;
mod trying;
mod verdict;

pub use verdict::{Built, Verdict, run};
