//! 章のコードを動かすコマンド(`show`、`play`)の中身。
//!
//! 読者が打つのは `cargo run -- show` などで、`workbook` が初めて使うときにこのクレートをビルドし、
//! 引数をそのまま渡す。
//! 引数を読むのは、どちらのバイナリでも [`workbook::cli`] である。

mod chapters;
mod play;
mod show;

use std::process::ExitCode;

use anyhow::Result;
use workbook::cli::runner::Request;

fn main() -> ExitCode {
    workbook::cli::run(run)
}

fn run(request: Request) -> Result<ExitCode> {
    match request {
        Request::Show(arguments) => show::run(&arguments).map(|()| ExitCode::SUCCESS),
        Request::Play(arguments) => play::run(&arguments).map(|()| ExitCode::SUCCESS),
    }
}
