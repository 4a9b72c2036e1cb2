//! 演習のフォルダーや答えのフォルダーで打たれた `cargo run` に、打つ場所を知らせる。
//!
//! Cargo はいちばん近い `Cargo.toml` を選ぶので、そこでは本のコマンドの代わりにこれが動く。

use std::env;
use std::process::ExitCode;

fn main() -> ExitCode {
    let current = env::current_dir().unwrap_or_default();
    eprintln!("このコマンドは、本のフォルダーへ移って実行する。");
    if let Some(root) = current.ancestors().find(|it| it.join("book.toml").is_file()) {
        let root = root.display().to_string().replace('\'', r"'\''");
        let words: String = env::args_os().skip(1).map(|it| format!(" {}", it.display())).collect();
        eprintln!("  cd '{root}' && cargo run --{words}");
    }
    ExitCode::FAILURE
}
