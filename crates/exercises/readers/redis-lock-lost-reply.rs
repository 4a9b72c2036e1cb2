//! 読者の答えを動かす。tests/parts.rs が生成する。

exercises::reader!("../answers/redis-lock/lost-reply.rs"); // なければ、cargo run -- exercise redis-lock/lost-reply がコピーする。
