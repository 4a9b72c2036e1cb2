//! `cargo track` の入口。

use std::env;
use std::process::ExitCode;

fn main() -> ExitCode {
    let Err(error) = scaffold::run(env::args_os().skip(1)) else { return ExitCode::SUCCESS };
    eprintln!("{}", track::terminal::with_remedy(&format!("{error:#}")));
    ExitCode::FAILURE
}
