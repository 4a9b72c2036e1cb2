//! 小さな本を一時のディレクトリに作り、ビルドする・拒否する・配るところを端から端まで確かめる。

mod build;
mod diagrams;
mod errors;
// この属性があると、clippy は補助の関数もテストとみなし、`unwrap` を許す。
#[cfg(test)]
mod exercise;
mod fixture;
mod search;
mod server;
mod terminal;
