//! コマンド `lockcheck` の入口。

use std::process::ExitCode;

#[cfg(target_os = "linux")]
fn main() -> ExitCode {
    lockcheck::main()
}

#[cfg(not(target_os = "linux"))]
fn main() -> ExitCode {
    eprintln!("lockcheck は Linux でしか動かないので、コンテナーか WSL 2 の中で動かす。");
    ExitCode::from(2)
}
