//! コマンド `lockcheck` の入口。

use std::process::ExitCode;

#[cfg(unix)]
fn main() -> ExitCode {
    lockcheck::main()
}

#[cfg(not(unix))]
fn main() -> ExitCode {
    eprintln!("lockcheck は Windows では動かないので、コンテナか WSL 2 の中で動かす。");
    ExitCode::from(2)
}
