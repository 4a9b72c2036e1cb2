//! `cargo run -- exercise` を、本物の演習のコピーと本物の rustc で動かす。

mod book;
mod once;
#[cfg(unix)]
mod running;
