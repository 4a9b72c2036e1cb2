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
/// プロジェクトの中の、判定と解答の置き場所。Git と検索の対象から外れる。
const JUDGE: &str = ".judge";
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
    /// クローンしたプロジェクトに、判定と解答を入れる。もうあれば、この本のものに替える
    Install {
        /// プロジェクトの場所
        #[arg(value_name = "ディレクトリ")]
        directory: PathBuf,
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
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Language {
    Rust,
    Go,
    Python,
    Typescript,
}

impl Language {
    /// この言語のひな型 `project` と、修了課題 1 のワーカー `exam1` のあるディレクトリ。
    fn home(self, root: &Path) -> PathBuf {
        root.join(TRACK).join(match self {
            Language::Rust => ".",
            Language::Go => "languages/go",
            Language::Python => "languages/python",
            Language::Typescript => "languages/typescript",
        })
    }

    /// プロジェクトの直下にあれば、この言語だと分かるファイル。
    fn marker(self) -> &'static str {
        match self {
            Language::Rust => "Cargo.toml",
            Language::Go => "go.mod",
            Language::Python => "pyproject.toml",
            Language::Typescript => "package.json",
        }
    }

    /// プロジェクトの中の、読者が書くファイルのあるディレクトリ。
    fn source(self) -> &'static str {
        if self == Language::Go { "." } else { "src" }
    }
}

/// コマンドを動かす。
///
/// # Errors
/// 作る場所にもう何かがあるとき、判定を入れる場所がプロジェクトでないとき、
/// ファイルを読み書きできないとき。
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
        Command::Install { directory } => {
            install(root, &directory, language_of(&directory)?)?;
            say(&format!(
                "{} に、判定と解答を入れた。\
                 そこで cargo judge 5 のように、解いたところまでのステップを判定すると、続きから進める。",
                directory.display()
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
    copy(&language.home(root).join("project"), directory)?;
    if language != Language::Rust {
        share_files(root, directory, language)?;
    }
    install(root, directory, language)
}

/// Rust のひな型のうち、どの言語にも要るものを足す。
fn share_files(root: &Path, directory: &Path, language: Language) -> Result<()> {
    let shared = root.join(TRACK).join("project");
    for script in [Backend::LUA, Backend::SQL] {
        copy(&shared.join("src").join(script), &directory.join(language.source()).join(script))?;
    }
    let aliases = read_template(&shared.join(".cargo/config.toml"))?;
    let aliases = aliases.replace("-p start", "--manifest-path .judge/track/start/Cargo.toml");
    append(&directory.join(".cargo/config.toml"), &aliases)?;
    append(&directory.join(".gitignore"), &read_template(&shared.join(".gitignore"))?)?;

    // README は、「コマンド」の節から「ほかの言語」の節の前までを足す。
    let reference = read_template_from(&shared.join("README.md"), "\n## コマンド")?;
    let reference = reference.split("\n## ほかの言語").next().unwrap_or_default();
    append(&directory.join("README.md"), reference)
}

/// `track new` で作ったプロジェクト `directory` の言語。
fn language_of(directory: &Path) -> Result<Language> {
    let name = directory.display();
    ensure!(
        !directory.join("track/solutions").exists(),
        "{name} は第 3.0 版までに作ったもので、自分の判定を含んでいるので、そのまま使える。\
         新しい判定を使うには、track new で別のプロジェクトを作り、書いたファイルをコピーする。"
    );
    let aliases =
        files::read_if_present(&directory.join(".cargo/config.toml"))?.unwrap_or_default();
    let mut languages = Language::value_variants().iter().copied();
    let language = languages.find(|it| directory.join(it.marker()).exists());
    language.filter(|_| aliases.contains("-- judge")).with_context(|| {
        format!("{name} は、track new で作ったプロジェクトではない。その直下を指定する。")
    })
}

/// プロジェクト `directory` に、Git の管理の外のものを入れる。読者のファイルには触れない。
fn install(root: &Path, directory: &Path, language: Language) -> Result<()> {
    let judge = directory.join(JUDGE);
    // 前のバージョンにしかないファイルを残さない。ビルドの結果と判定の控えは、そのままにする。
    for old in ["track", "solutions", "exam1"].map(|name| judge.join(name)) {
        if old.exists() {
            fs::remove_dir_all(&old).with_context(|| format!("{} を消せない", old.display()))?;
        }
    }
    install_judge(root, &judge, language)?;
    install_solutions(root, &judge.join("solutions"), language)?;

    // 修了課題 1 は、ステップ 9 までの解答に、同僚のワーカーを重ねたものである。
    let exam = judge.join("exam1");
    for step in 0..=LAST {
        copy_code(&judge.join(format!("solutions/{step}")), &exam)?;
    }
    copy_code(&language.home(root).join("exam1"), &exam)?;
    copy(&root.join(TRACK).join("exam1/moves.txt"), &exam.join("moves.txt"))?;

    // 進み具合の一覧が、このプロジェクトを見つけられるようにする。
    progress::remember_project(root, directory)?;
    // プロジェクトの cargo accident は、ここに書いたプログラムに図を描かせる。
    let workbook = std::env::current_exe()?;
    write(&directory.join(".cargo/book"), &workbook.display().to_string())
}

/// 判定のクレートを、`judge` の下の `track` にコピーする。
fn install_judge(root: &Path, judge: &Path, language: Language) -> Result<()> {
    for name in ["Cargo.toml", "src", "start"] {
        copy(&root.join(TRACK).join(name), &judge.join("track").join(name))?;
    }
    // Rust ではプロジェクトの全体が、ほかの言語では `judge` の中だけが、ワークスペースになる。
    if language == Language::Rust {
        return Ok(());
    }
    let manifest = read_template_from(&root.join(TRACK).join("project/Cargo.toml"), "[workspace]")?;
    write(&judge.join("Cargo.toml"), &manifest.replace(".judge/", ""))
}

/// ステップと修了課題の解答を、`to` にコピーする。ひな型のコードは、ステップ 0 の解答とする。
fn install_solutions(root: &Path, to: &Path, language: Language) -> Result<()> {
    let home = language.home(root);
    copy_code(&home.join("project").join(language.source()), &to.join("0"))?;
    if language == Language::Rust {
        copy(&root.join(EXAMS), to)?;
        return copy_from_chapters(root, to, 1);
    }
    copy(&home.join("solutions"), to)?;
    // 修了課題 1 の筋書きと、本物のサーバーで動かす Lua と SQL は、どの言語でも同じである。
    copy(&root.join(EXAMS).join("exam1"), &to.join("exam1"))?;
    copy_from_chapters(root, to, LAST + 1)
}

/// ステップ `first` から先の解答を、章のクレートから `to` の下にコピーする。
fn copy_from_chapters(root: &Path, to: &Path, first: usize) -> Result<()> {
    for (step, Step { page, .. }) in (1..).zip(STEPS).skip(first - 1) {
        for file in solutions::of(root, page) {
            let name = file.file_name().unwrap_or_default().display();
            copy(&file, &to.join(format!("{step}/{name}")))?;
        }
    }
    Ok(())
}

/// `from` の直下にある、プログラムのソースをコピーする。
fn copy_code(from: &Path, to: &Path) -> Result<()> {
    for entry in from.read_dir()? {
        let path = entry?.path();
        if ["rs", "go", "py", "ts"].iter().any(|it| path.extension() == Some(it.as_ref())) {
            copy(&path, &to.join(path.file_name().unwrap_or_default()))?;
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
    write(path, &(files::read_if_present(path)?.unwrap_or_default() + text))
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
