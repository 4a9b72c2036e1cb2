//! 読者の答えを動かす。tests/parts.rs が生成する。

exercises::reader!("../answers/redis-lock/verdict.rs"); // なければ、cargo run -- exercise redis-lock/verdict がコピーする。
