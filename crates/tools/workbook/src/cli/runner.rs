//! 章のコードを動かすコマンド。引数はここで読み、実行はクレート `runner` に任せる。
//!
//! `runner` はすべての章をリンクするので、初めて使うときにビルドする。
//! 使い方と打ち間違いには、ビルドせずに答える。

use std::path::Path;
use std::process::{Command, ExitCode};

use anyhow::{Context as _, Result};
use clap::Args;

use crate::system::{program, root};

/// `runner` が実行するコマンド。
#[derive(Debug)]
pub enum Request {
    /// 筋書きや表を、今のコードで実行して見せる
    Show(Show),
    /// パズルを 1 手ずつ動かす
    Play(Play),
}

/// [`Request`] を実行し、終了コードを返す関数。
pub type Runner = fn(Request) -> Result<ExitCode>;

/// `cargo run -- show` のあとに書くもの。
#[derive(Args, Debug)]
pub struct Show {
    /// 筋書きか表の名前(例: fencing::gc_pause)。章だけなら、その章の名前を並べる
    #[arg(value_name = "章::名前", help_heading = "引数")]
    pub name: Option<String>,
}

/// `cargo run -- play` のあとに書くもの。
#[derive(Args, Debug)]
pub struct Play {
    /// パズルの名前(例: fenced)。局面のアドレスや、#play= を含むページの URL なら、その続きから始める
    #[arg(value_name = "パズル", help_heading = "引数")]
    pub level: Option<String>,
}

/// `runner` をビルドして、打たれたコマンドをそのまま渡す。
///
/// `runner` が同じ引数を読み直すので、読み終えた [`Request`] は使わない。
///
/// # Errors
/// ビルドできないとき、起動できないとき。
pub fn delegate(_: Request) -> Result<ExitCode> {
    let program = program::build(&root::find()?, "runner")?;
    hand_over(&program).with_context(|| format!("{} を動かせない", program.display()))
}

/// このプロセスを置き換える。中断のシグナルは、`runner` にじかに届く。
#[cfg(unix)]
fn hand_over(program: &Path) -> std::io::Result<ExitCode> {
    use std::os::unix::process::CommandExt as _;
    Err(Command::new(program).args(std::env::args_os().skip(1)).exec())
}

/// プロセスを置き換えられない OS では、子として動かし、その終了コードを引き継ぐ。
#[cfg(not(unix))]
fn hand_over(program: &Path) -> std::io::Result<ExitCode> {
    let status = Command::new(program).args(std::env::args_os().skip(1)).status()?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}
