//! 演習のフォルダーや答えのフォルダーで打たれた `cargo run` に、打つ場所を知らせる。
//!
//! Cargo はいちばん近い `Cargo.toml` を選ぶので、そこでは本のコマンドの代わりにこれが動く。

use std::env;
use std::process::ExitCode;

fn main() -> ExitCode {
    let current = env::current_dir().unwrap_or_default();
    let depth = current.ancestors().take_while(|it| !it.join("book.toml").is_file()).count();
    let mut command = format!("cd {} && cargo run --", vec![".."; depth].join("/"));
    for word in env::args_os().skip(1) {
        command += &format!(" {}", word.display());
    }
    eprintln!("ここは演習のフォルダーである。本のフォルダーへ移って実行する。\n  {command}");
    ExitCode::FAILURE
}
