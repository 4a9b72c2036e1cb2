//! 読者の答えを動かす。tests/parts.rs が生成する。

exercises::reader!("../../answers/recipes/inbox.rs"); // なければ、cargo run -- exercise recipes/inbox がコピーする。
