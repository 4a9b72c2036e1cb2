//! 読者の答えを動かす。tests/parts.rs が生成する。

exercises::reader!("../answers/redis-lock/scenario.rs"); // なければ、cargo run -- exercise redis-lock/scenario がコピーする。
