//! 判定をビルドして、起動する。
//!
//! エイリアスの `cargo run -q` は、ビルドの間は何も表示しないので、止まったように見える。
//! そこで、すぐにビルドできるこのプログラムを先に動かし、待たせるわけを知らせる。

#[allow(dead_code)]
#[path = "../src/language.rs"]
mod language;
#[allow(dead_code)]
#[path = "../src/terminal/progress_line.rs"]
mod progress_line;
#[path = "../src/terminal/remedy.rs"]
mod remedy;

use std::env;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use language::Language;
use progress_line::ProgressLine;

/// エラーは、そのまま読者に見せる文である。
type Result<T, E = Box<dyn Error>> = std::result::Result<T, E>;

fn main() -> ExitCode {
    start().unwrap_or_else(|error| {
        eprintln!("{}", remedy::with_remedy(&error.to_string()));
        ExitCode::FAILURE
    })
}

fn start() -> Result<ExitCode> {
    // このクレートは、プロジェクトの `.judge/track/start` にある。
    let here = env::var_os("CARGO_MANIFEST_DIR").ok_or("cargo judge などから起動する。")?;
    let here = PathBuf::from(here);
    let track = env::current_exe()?.with_file_name(format!("track{}", env::consts::EXE_SUFFIX));

    // 処理系がないことは、初めの長いビルドを待たせる前に知らせる。
    if !track.exists()
        && let Some(language) = here.ancestors().nth(3).and_then(Language::of)
        && let Some(sentence) = language.toolchain_problem()
    {
        return Err(sentence.into());
    }
    build(&here.with_file_name("Cargo.toml"))?;
    hand_over(Command::new(track).args(env::args_os().skip(1)))
}

/// `manifest` のクレートをビルドする。Cargo の表示は、失敗したときにだけ見せる。
fn build(manifest: &Path) -> Result<()> {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or("cargo".into()));
    cargo.args(["build", "--color", "never", "--manifest-path"]).arg(manifest);
    let _notice = ProgressLine::new("判定をビルドしている。初めの 1 回だけ、30 秒ほどかかる。");
    let output = cargo.output()?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into());
    }
    Ok(())
}

/// `track` に成り代わる。間にプロセスが残らないので、シグナルがそのまま届く。
#[cfg(unix)]
fn hand_over(track: &mut Command) -> Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(track).into())
}

/// `track` が終わるのを待つ。
#[cfg(not(unix))]
fn hand_over(track: &mut Command) -> Result<ExitCode> {
    Ok(if track.status()?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
