//! 読者の答えを動かす。tests/parts.rs が生成する。

exercises::reader!("../../answers/recipes/acquire.rs"); // なければ、cargo run -- exercise recipes/acquire がコピーする。
