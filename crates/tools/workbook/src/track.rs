//! `cargo run -- track`。読者のプロジェクトの事故を、本と同じ図に描く。

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};
use clap::Subcommand;
use track::engine::Trace;
use track::judge::{Pace, STEPS, Step};
use track::terminal::with_remedy;

use crate::assets::styles::with_fallbacks;
use crate::html::typography::escape;
use crate::preprocess::figures;
use crate::system::terminal::{print, say};
use crate::system::{files, root};

/// `track` のコマンド。
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// 事故を起こして、図に描く。読者のプロジェクトの cargo accident が呼ぶ
    Draw {
        /// ステップ
        step: usize,
        /// 読者のファイルのあるディレクトリ
        source: PathBuf,
        /// プログラムを起動するコマンド
        #[arg(last = true)]
        program: Vec<String>,
    },
    /// もうないコマンド
    #[command(external_subcommand)]
    Unknown(Vec<String>),
}

/// コマンドを動かす。
pub(crate) fn run(command: Command) -> Result<ExitCode> {
    match command {
        Command::Draw { step, source, program } => {
            // ステップは 1 から数える。0 は、桁あふれして範囲の外になる。
            let step = STEPS.get(step.wrapping_sub(1)).context("そのステップはない")?;
            draw(step, &source, program)
        }
        Command::Unknown(words) => bail!("track {} はない。{}", words[0], scaffold::OUTDATED),
    }
}

/// `program` でステップの事故を起こし、その図を描く。図を描けなくても、事故の結末を返す。
fn draw(step: &Step, source: &Path, program: Vec<String>) -> Result<ExitCode> {
    let subject = step.backend.launch(source, program).map_err(anyhow::Error::msg)?;
    let verdict = step.accident(&*subject, Pace::Real);
    print(&verdict.to_string());
    match save_page(step, &verdict.trace) {
        Ok(file) => say(&format!("図を {} に描いた。ブラウザで開ける。", file.display())),
        Err(error) => say(&with_remedy(&format!("図は描けなかった。{error:#}"))),
    }
    Ok(verdict.exit_code().into())
}

/// `trace` の図を、今のディレクトリの `accident.html` に書き、そのパスを返す。
fn save_page(step: &Step, trace: &Trace) -> Result<PathBuf> {
    let page = accident_page(&root::find()?, step, trace)?;
    let file = std::env::current_dir()?.join("accident.html");
    fs::write(&file, page).with_context(|| format!("{} に書けない", file.display()))?;
    Ok(file)
}

/// `trace` の図を、スタイルシートごと収めた 1 枚の HTML。
fn accident_page(root: &Path, step: &Step, trace: &Trace) -> Result<String> {
    // 本の外に置いて開くので、スタイルシートはリンクせずに埋め込む。
    let theme = root.join("theme");
    let styles = files::read(&theme.join("book.css"))? + &files::read(&theme.join("timeline.css"))?;
    let styles = with_fallbacks(&styles)?;
    let title = escape(&trace.title);
    let figure = figures::forms(&track_chart::draw_accident(trace, step));
    Ok(format!(
        "<!doctype html><html lang=\"ja\" class=\"light\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title><style>{styles}</style>\
         <body style=\"max-width:76rem;margin:2rem auto;padding:0 1rem;font-size:16px\">\n\
         <main class=\"content\"><figure class=\"timeline\"><p>{title}</p>{figure}</figure></main>"
    ))
}
