//! 本の探索を、検査器 stateright と突き合わせる。本の章ではなく、中身は `tests/crosscheck.rs` だけである。
