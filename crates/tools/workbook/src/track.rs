//! `cargo run -- track`。読者のプロジェクトを作り、その事故を本と同じ図に描く。

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, ensure};
use clap::{Subcommand, ValueEnum};
use track::engine::Story;
use track::judge::{LAST, Pace, STEPS, Step};
use track::process::Backend;

use crate::html::typography::escape;
use crate::preprocess::figures;
use crate::system::files;
use crate::system::terminal::{print, say};
use crate::{progress, solutions};

/// 判定のクレート。ひな型も、この下にある。
const TRACK: &str = "crates/kit/track";
/// 修了課題の解答。
const EXAMS: &str = "crates/chapters/explore/exams";

/// `track` のコマンド。
#[derive(Debug, Subcommand)]
pub enum Command {
    /// 自分のロックを書くプロジェクトを作る
    New {
        /// 作る場所。まだないか、空のディレクトリ
        #[arg(value_name = "ディレクトリ")]
        directory: PathBuf,
        /// 書く言語。rust(省いたとき)、go、python、typescript のどれか
        #[arg(
            long,
            value_name = "言語",
            default_value = "rust",
            hide_default_value = true,
            hide_possible_values = true
        )]
        lang: Language,
    },
    /// 事故を起こして、図に描く。読者のプロジェクトの cargo accident が呼ぶ
    #[command(hide = true)]
    Draw {
        /// ステップ
        step: usize,
        /// 読者のファイルのあるディレクトリ
        source: PathBuf,
        /// プログラムを起動するコマンド
        #[arg(last = true)]
        program: Vec<String>,
    },
    /// 第 2.0 版で作ったプロジェクトの cargo accident が呼ぶ
    #[command(hide = true)]
    Accident {
        /// ステップ
        step: String,
        /// プログラムを起動するコマンド
        #[arg(last = true)]
        program: Vec<String>,
    },
}

/// ひな型のある言語。
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Language {
    Rust,
    Go,
    Python,
    Typescript,
}

/// コマンドを動かす。
///
/// # Errors
/// 作る場所にもう何かがあるとき、ファイルを読み書きできないとき。
pub fn run(root: &Path, command: Command) -> Result<ExitCode> {
    match command {
        Command::New { directory, lang } => {
            create(root, &directory, lang)?;
            let directory = directory.display();
            say(&format!(
                "{directory} を作った。\
                 そこへ移って cargo judge を実行すると、最初に書くものが分かる。"
            ));
            Ok(ExitCode::SUCCESS)
        }
        Command::Draw { step, source, program } => {
            // ステップは 1 から数える。0 は、桁あふれして範囲の外になる。
            let step = STEPS.get(step.wrapping_sub(1)).context("そのステップはない")?;
            draw(root, step, &source, program)
        }
        Command::Accident { step, program } => hand_back(&step, &program),
    }
}

/// `directory` に、`language` で書く読者のプロジェクトを作る。
fn create(root: &Path, directory: &Path, language: Language) -> Result<()> {
    let is_free =
        !directory.exists() || directory.read_dir().is_ok_and(|mut it| it.next().is_none());
    ensure!(is_free, "{} には、もう何かがある。まだない名前を指定する。", directory.display());
    match language {
        Language::Rust => create_in_rust(root, directory)?,
        Language::Go => create_in_other_language(root, directory, "go", ".")?,
        Language::Python => create_in_other_language(root, directory, "python", "src")?,
        Language::Typescript => create_in_other_language(root, directory, "typescript", "src")?,
    }
    // 進み具合の一覧が、このプロジェクトを見つけられるようにする。
    progress::remember_project(root, directory)?;
    // プロジェクトの cargo accident は、ここに書いたプログラムに図を描かせる。
    let workbook = std::env::current_exe()?;
    Ok(fs::write(directory.join(".cargo/book"), workbook.display().to_string())?)
}

/// Rust のプロジェクトを作る。
fn create_in_rust(root: &Path, directory: &Path) -> Result<()> {
    let template = root.join(TRACK).join("project");
    copy(&template, directory)?;
    copy_judge(root, directory)?;

    // 解答は、ステップ 1 から先のすべてと、ステップ 0(ひな型のコード)と、修了課題の分を置く。
    copy_solutions(root, directory, 1)?;
    copy(&template.join("src"), &directory.join("track/solutions/0"))?;
    copy(&root.join(EXAMS), &directory.join("track/solutions"))
}

/// Rust でない言語 `language` のプロジェクトを作る。
/// 読者の書くファイルは `source` に、Rust で書いた判定は `.judge` に置く。
fn create_in_other_language(
    root: &Path,
    directory: &Path,
    language: &str,
    source: &str,
) -> Result<()> {
    let shared = root.join(TRACK).join("project");
    let own = root.join(TRACK).join("languages").join(language);
    let solutions = directory.join("track/solutions");
    let source = directory.join(source);

    copy(&own.join("project"), directory)?;
    copy(&own.join("solutions"), &solutions)?;
    // ひな型のコードを、ステップ 0 の解答として残す。
    copy_code(&source, &solutions.join("0"))?;

    // 修了課題 1 は、ステップ 9 までの解答に、同僚のワーカーを重ねたものである。
    let exam = directory.join("exam1");
    for step in 0..=LAST {
        copy_code(&solutions.join(step.to_string()), &exam)?;
    }
    copy(&own.join("exam1"), &exam)?;
    copy(&shared.join("exam1/moves.txt"), &exam.join("moves.txt"))?;
    copy(&root.join(EXAMS).join("exam1"), &solutions.join("exam1"))?;

    // 本物のサーバーで動かすステップの Lua と SQL は、どの言語でも同じである。
    for script in [Backend::LUA, Backend::SQL] {
        copy(&shared.join("src").join(script), &source.join(script))?;
    }
    copy_solutions(root, directory, LAST + 1)?;

    copy_judge(root, &directory.join(".judge"))?;
    share_settings(&shared, directory)
}

/// Rust のひな型 `shared` の設定と説明のうち、どの言語にも要るものを足す。
fn share_settings(shared: &Path, directory: &Path) -> Result<()> {
    // 判定を `.judge` の中のワークスペースにし、cargo のエイリアスもそこへ向ける。
    let manifest = read_template_from(&shared.join("Cargo.toml"), "[workspace]")?;
    let members = "[workspace]\nmembers = [\"track\"]\nresolver = \"3\"";
    append(&directory.join(".judge/Cargo.toml"), &manifest.replace("[workspace]", members))?;
    let aliases = read_template(&shared.join(".cargo/config.toml"))?;
    let aliases = aliases.replace("-p track", "--manifest-path .judge/Cargo.toml");
    append(&directory.join(".cargo/config.toml"), &aliases)?;

    append(&directory.join(".gitignore"), &read_template(&shared.join(".gitignore"))?)?;

    // README は、「コマンド」の節から「ほかの言語」の節の前までを足す。
    let reference = read_template_from(&shared.join("README.md"), "\n## コマンド")?;
    let reference = reference.split("\n## ほかの言語").next().unwrap_or_default();
    append(&directory.join("README.md"), reference)
}

/// 判定のクレートを、`directory` の下の `track` にコピーする。
fn copy_judge(root: &Path, directory: &Path) -> Result<()> {
    copy(&root.join(TRACK).join("src"), &directory.join("track/src"))?;
    copy(&root.join(TRACK).join("Cargo.toml"), &directory.join("track/Cargo.toml"))
}

/// ステップ `first` から先の解答を、章のクレートからコピーする。
fn copy_solutions(root: &Path, directory: &Path, first: usize) -> Result<()> {
    for (step, Step { page, .. }) in (1..).zip(STEPS).skip(first - 1) {
        for file in solutions::of(root, page) {
            let name = file.file_name().unwrap_or_default().display();
            copy(&file, &directory.join(format!("track/solutions/{step}/{name}")))?;
        }
    }
    Ok(())
}

/// `from` の直下にある、Go、Python、TypeScript のソースをコピーする。
fn copy_code(from: &Path, to: &Path) -> Result<()> {
    for entry in from.read_dir()? {
        let entry = entry?;
        if entry.path().extension().is_some_and(|it| it == "go" || it == "py" || it == "ts") {
            copy(&entry.path(), &to.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// テキストファイルかディレクトリを、本に載せる範囲の印を除いてコピーする。
/// 同じ名前のファイルは、上書きする。
fn copy(from: &Path, to: &Path) -> Result<()> {
    if !from.is_dir() {
        return write(to, &read_template(from)?);
    }
    for entry in from.read_dir()? {
        let entry = entry?;
        copy(&entry.path(), &to.join(entry.file_name()))?;
    }
    Ok(())
}

/// ファイルの中身。本に載せる範囲の印は、除く。
fn read_template(path: &Path) -> Result<String> {
    let text = files::read(path)?;
    let lines = text.lines().filter(|line| !line.contains(" ANCHOR"));
    Ok(lines.flat_map(|line| [line, "\n"]).collect())
}

/// ファイルの中身のうち、`mark` から後ろ。
fn read_template_from(path: &Path, mark: &str) -> Result<String> {
    let mut text = read_template(path)?;
    let start = text.find(mark).context("ひな型が壊れている")?;
    Ok(text.split_off(start))
}

/// `path` に `text` を書く。親のディレクトリがなければ作る。
fn write(path: &Path, text: &str) -> Result<()> {
    let unwritable = || format!("{} に書けない。書き込める場所を指定する", path.display());
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent).with_context(unwritable)?;
    }
    fs::write(path, text).with_context(unwritable)
}

/// `path` の末尾に `text` を足す。ファイルがなければ作る。
fn append(path: &Path, text: &str) -> Result<()> {
    write(path, &(fs::read_to_string(path).unwrap_or_default() + text))
}

/// 第 2.0 版のプログラムは、いまのエンジンと話せない。
/// 本の場所を忘れさせ、そのプロジェクトの判定に任せる。
fn hand_back(step: &str, program: &[String]) -> Result<ExitCode> {
    // `.cargo/book` がなくなれば、プロジェクトの判定は、このプログラムを呼ばなくなる。
    let current = std::env::current_dir()?;
    let mut pointers = current.ancestors().map(|directory| directory.join(".cargo/book"));
    let pointer =
        pointers.find(|path| path.exists()).context("自分のプロジェクトの中で実行する")?;
    fs::remove_file(pointer)?;
    say("このプロジェクトは第 2.0 版で作ったものなので、これからは図を描かずに事故だけを起こす。");

    // ステップ 10 のコマンドには、プロジェクトの判定が「track on-redis --」を前置きしている。
    // 二重にならないように、最後の「--」より後ろだけを渡す。
    let program = program.rsplit(|word| word == "--").next().unwrap_or_default();
    let status = std::process::Command::new("cargo")
        .args(["accident", step, "--"])
        .args(program)
        .status()?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// `program` でステップの事故を起こし、その図を今のディレクトリの `accident.html` に描く。
fn draw(root: &Path, step: &Step, source: &Path, program: Vec<String>) -> Result<ExitCode> {
    let subject = step.backend.launch(source, program).map_err(anyhow::Error::msg)?;
    let verdict = step.accident(&*subject, Pace::Real);
    print(&verdict.to_string());
    let page = accident_page(root, step, &verdict.story)?;
    let file = std::env::current_dir()?.join("accident.html");
    fs::write(&file, page).with_context(|| format!("{} に書けない", file.display()))?;
    say(&format!("図を {} に描いた。ブラウザで開ける。", file.display()));
    Ok(if verdict.is_sound() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// `story` の図を、スタイルシートごと収めた 1 枚の HTML。
fn accident_page(root: &Path, step: &Step, story: &Story) -> Result<String> {
    // 本の外に置いて開くので、スタイルシートはリンクせずに埋め込む。
    let theme = root.join("theme");
    let styles = files::read(&theme.join("book.css"))? + &files::read(&theme.join("timeline.css"))?;
    let title = escape(&story.title);
    let figure = figures::forms(&track_chart::draw_accident(story, step));
    Ok(format!(
        "<!doctype html><html lang=\"ja\" class=\"light\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title><style>{styles}</style>\
         <body style=\"max-width:76rem;margin:2rem auto;padding:0 1rem;font-size:16px\">\n\
         <main class=\"content\"><figure class=\"timeline\"><p>{title}</p>{figure}</figure></main>"
    ))
}
