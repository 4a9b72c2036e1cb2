//! 1 つの答えを動かし、結果を伝える。
//!
//! 関数の検査は標準ライブラリしか使わないので、rustc で直接コンパイルする。1 秒もかからず、
//! 前のビルド結果を使わないので、バックアップから戻した答えや、同時に動く cargo に影響されない。

use std::env::consts::EXE_EXTENSION;
use std::fs::File;
use std::io::{self, Write as _};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail};
use chart::wrap;
use track::terminal::{ProgressLine, has_color};

use super::catalog::{Catalog, FOLDER};
use super::{child, tell};
use crate::system::files::remedy;
use crate::system::program;
use crate::system::terminal::{print, say};

/// 検査の終了コード。答えが自分で呼んだ `exit` と取り違えないように、ありふれた値を避ける。
const PASSED: i32 = 80;
const FAILED: i32 = 81;

/// コンパイルエラーを見せる行の数。続く案内と合わせて、24 行の端末に収める。
const ERROR_LINES: usize = 14;
/// ビルドの失敗をディスクのせいではないとみなす、空きの量(バイト)。
const ROOM: usize = 32 << 20;

/// 判定の結果。
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Outcome {
    Passed,
    Failed,
    /// コンパイルできないので、検査していない
    CompileError,
}

/// 演習 `key` の答えを判定する。`limit` は、答えを動かす時間の上限である。
pub(super) async fn judge(catalog: &Catalog, key: &str, limit: Duration) -> Result<Outcome> {
    if catalog.is_scenario(key) {
        judge_scenario(catalog, key, limit).await
    } else {
        judge_function(catalog, key, limit).await
    }
}

/// 筋書きを実行する。そのプログラムをビルドし直すのは、章のコードが変わったときだけである。
async fn judge_scenario(catalog: &Catalog, key: &str, limit: Duration) -> Result<Outcome> {
    let broken = "章のプログラムが壊れているので、判定できない。答えのせいではない。\n\
        書き換えたところを git diff crates で確かめて、元に戻す。";
    let player = match program::build(&catalog.root, "scenario-exercises") {
        Ok(player) => player,
        Err(error) => {
            ensure_room(&catalog.root.join("target"))?;
            bail!("{error:#}\n{broken}");
        }
    };
    let mut command = Command::new(player);
    command.current_dir(&catalog.root).arg(key).arg(catalog.answer_file(key));
    let ran = run(command, limit).await.context("筋書きを実行できない")?;
    print(&wrap(&ran.output));
    // 筋書きは必ず終わるので、合否が出なければ、原因はプログラムにある。
    match ran.status.and_then(|status| status.code()) {
        Some(PASSED) => Ok(Outcome::Passed),
        Some(FAILED) => Ok(Outcome::Failed),
        _ => bail!(broken),
    }
}

/// Rust で書いた答えを、検査と一緒にコンパイルして動かす。
async fn judge_function(catalog: &Catalog, key: &str, limit: Duration) -> Result<Outcome> {
    // システムの一時ディレクトリには実行を禁じたものがあるので、`target` の下に作る。
    let target = catalog.root.join("target");
    let folder = std::fs::create_dir_all(&target).and_then(|()| tempfile::tempdir_in(&target));
    let folder = folder.map_err(unwritable)?;

    let program = folder.path().join("answer").with_extension(EXE_EXTENSION);
    if !compile(catalog, key, &program).await? {
        return Ok(Outcome::CompileError);
    }

    let ran = run(Command::new(program), limit).await.context("答えを動かせない")?;
    print(&wrap(&ran.output));
    let Some(status) = ran.status else {
        let seconds = limit.as_secs();
        tell(&format!(
            "{seconds} 秒たっても終わらないので止めた。無限ループがないかを確かめる。\
             もっと待つなら --limit に秒数を書く。"
        ));
        return Ok(Outcome::Failed);
    };
    // 合否の理由は、検査が出力している。どちらでもない終わり方だけを、ここで説明する。
    if !matches!(status.code(), Some(PASSED | FAILED)) {
        tell(
            "答えが、検査の途中で終わった。\
             終わらない再帰、際限なく増えるコレクション、exit の呼び出しがないかを確かめる。",
        );
    }
    Ok(if status.code() == Some(PASSED) { Outcome::Passed } else { Outcome::Failed })
}

/// [`child::run`] が長引いたら、どれだけ待つかを知らせる。
async fn run(command: Command, limit: Duration) -> io::Result<child::RunResult> {
    let _notice =
        ProgressLine::new(&format!("判定している。上限は {} 秒である。", limit.as_secs()));
    child::run(command, limit).await
}

/// 答えと検査を `program` にコンパイルし、成功すれば `true` を返す。
/// エラーは、最初の 1 つだけを見せる。続くエラーの多くはその巻き添えで、最初のものを画面から押し出す。
async fn compile(catalog: &Catalog, key: &str, program: &Path) -> Result<bool> {
    let source = program.with_extension("rs");
    std::fs::write(&source, program_source(catalog, key)).map_err(unwritable)?;
    let mut rustc = Command::new("rustc");
    // 標準入力から渡すと、パスをルートから数えるので、エラーの場所を端末からそのまま開ける。
    rustc.current_dir(&catalog.root).args(["-", "--edition=2024", "-o"]).arg(program);
    rustc.arg(if has_color() { "--color=always" } else { "--color=never" });
    rustc.stdin(File::open(&source).map_err(unwritable)?);
    let output = child::wait(rustc).await.context("rustc を動かせない。PATH にあるかを確かめる")?;
    let messages = String::from_utf8_lossy(&output.stderr);
    if output.status.success() {
        print(&messages);
        return Ok(true);
    }
    // コードの場所を指さないエラーは、リンカーやディスクのものである。
    let Some(error) = first_error(&messages).filter(|error| error.contains("--> ")) else {
        ensure_room(&catalog.root.join("target"))?;
        bail!("{messages}答えのせいではなく、rustc が失敗した。C コンパイラがあるかを確かめる。");
    };
    show_error(error);
    Ok(false)
}

/// rustc の 1 つのエラーを、直し方の `help` が画面に残るように縮めて見せる。
fn show_error(error: &str) {
    let lines: Vec<&str> = error.lines().collect();
    let mut room = ERROR_LINES;
    for (at, section) in lines.chunk_by(|_, next| !is_heading(next)).enumerate() {
        // 標準ライブラリの中を指す説明は長く、読者には直せない。
        let own = section.iter().take_while(|line| !line.contains("/library/")).count();
        // 途中で切れた補足は読めないので、本体のほかは、丸ごと入るものだけを見せる。
        if at == 0 || section.len() <= own.min(room) {
            let shown = &section[..own.min(room)];
            say(&shown.join("\n"));
            room -= shown.len();
        }
    }
    // この助言に従うと、検査に渡す関数の型が合わなくなり、行き止まりになる。
    if error.contains("changing this to be a mutable reference") {
        say("ただし、問題の関数の引数は &mut に変えられないので、コピーを書き換える。\n\
             配列なら、let mut copy = 引数.to_vec(); でコピーできる。");
    }
}

/// `line` が、`note:` か `help:` で始まるか。前後には、色の指定がつくことがある。
fn is_heading(line: &str) -> bool {
    let head = line.split(':').next().unwrap_or_default();
    !head.contains(' ') && (head.contains("note") || head.contains("help"))
}

/// rustc が空行で区切って出した `messages` のうち、最初のエラー。
fn first_error(messages: &str) -> Option<&str> {
    // 見出しは、色の指定のあとに `error:` や `warning:` と続く。
    let is_error =
        |message: &&str| message.split(':').next().is_some_and(|it| it.contains("error"));
    messages.split("\n\n").find(is_error)
}

/// `folder` に書く余地がなければ、エラーにする。
/// ディスクがいっぱいのときの cargo やリンカーの文は、OS によって違うので、書いてみて確かめる。
fn ensure_room(folder: &Path) -> Result<()> {
    std::fs::create_dir_all(folder).map_err(unwritable)?;
    let mut file = tempfile::tempfile_in(folder).map_err(unwritable)?;
    file.write_all(&vec![1; ROOM]).map_err(unwritable)
}

fn unwritable(error: io::Error) -> anyhow::Error {
    anyhow!("判定に使うプログラムを target に書けない。答えのせいではない。\n{}", remedy(&error))
}

/// クレート `exercises` のうち、この演習の検査だけを取り込んで、答えを動かすプログラム。
///
/// 答えは `exercises::Verdict` と `exercises::checks::…` を使う。そのパスが通るように、
/// プログラム自身を `exercises` と名付け、同じ位置にモジュールを置く。
fn program_source(catalog: &Catalog, key: &str) -> String {
    let folder = catalog.folder(key);
    let answer = catalog.answer_file(key);
    let module = key.replace(['/', '-'], "_");
    format!(
        r#"extern crate self as exercises;
        #[allow(unused)] #[path = "{FOLDER}/src/judge.rs"] mod judge;
        use judge::Verdict;
        #[allow(unused)] #[path = "{FOLDER}"] mod checks {{
            #[path = "{folder}/check.rs"] pub mod {module};
        }}
        // ほかの言語の癖で書いても、結果の変わらないことには警告しない。
        #[allow(unused_parens, unused_mut, redundant_semicolons, nonstandard_style)]
        #[path = "{answer}"] mod answer;

        fn main() {{
            // ツールが SIGKILL で死んでも、入力が閉じるので気づける。
            std::thread::spawn(|| {{
                let _ = std::io::stdin().read_line(&mut String::new());
                std::process::exit(1);
            }});
            std::panic::set_hook(Box::new(|panic| eprintln!("{{panic}}")));
            let verdict: Verdict = answer::main();
            let Err(failure) = verdict else {{ std::process::exit({PASSED}) }};
            eprintln!("✗ {{failure:?}}");
            std::process::exit({FAILED});
        }}"#
    )
}
