//! 1 つの答えを動かし、結果を伝える。
//!
//! 関数の検査は標準ライブラリしか使わないので、rustc で直接コンパイルする。1 秒もかからず、
//! 前のビルド結果を使わないので、バックアップから戻した答えや、同時に動く cargo に影響されない。

use std::env::consts::EXE_EXTENSION;
use std::fs::File;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use track::terminal::{Notice, has_color};

use super::catalog::{Catalog, FOLDER};
use super::child;
use crate::system::program;
use crate::system::terminal::{print, say};

/// 検査の終了コード。答えが自分で呼んだ `exit` と取り違えないように、ありふれた値を避ける。
const PASSED: i32 = 80;
const FAILED: i32 = 81;

/// 演習 `key` の答えを判定し、合格なら `true` を返す。`limit` は、答えを動かす時間の上限である。
pub(super) async fn judge(catalog: &Catalog, key: &str, limit: Duration) -> Result<bool> {
    if catalog.is_scenario(key) {
        judge_scenario(catalog, key, limit).await
    } else {
        judge_function(catalog, key, limit).await
    }
}

/// 筋書きを実行する。そのプログラムをビルドし直すのは、章のコードが変わったときだけである。
async fn judge_scenario(catalog: &Catalog, key: &str, limit: Duration) -> Result<bool> {
    let broken = "章のプログラムが壊れているので、判定できない。答えのせいではない。\
        書き換えたところを git diff crates で確かめて、元に戻す";
    let player = program::build(&catalog.root, "scenario-exercises").context(broken)?;
    let mut command = Command::new(player);
    command.current_dir(&catalog.root).arg(key).arg(catalog.answer_file(key));
    let ran = run(command, limit).await.context("筋書きを実行できない")?;
    print(&ran.output);
    // 筋書きは必ず終わるので、合否が出なければ、原因はプログラムにある。
    match ran.status.and_then(|status| status.code()) {
        Some(PASSED) => Ok(true),
        Some(FAILED) => Ok(false),
        _ => bail!("{broken}。"),
    }
}

/// Rust で書いた答えを、検査と一緒にコンパイルして動かす。
async fn judge_function(catalog: &Catalog, key: &str, limit: Duration) -> Result<bool> {
    // システムの一時ディレクトリには実行を禁じたものがあるので、`target` の下に作る。
    let target = catalog.root.join("target");
    let folder = std::fs::create_dir_all(&target).and_then(|()| tempfile::tempdir_in(&target));
    let folder =
        folder.context("コンパイルした答えの置き場所を作れない。ディスクの空きを確かめる")?;

    let program = folder.path().join("answer").with_extension(EXE_EXTENSION);
    if !compile(catalog, key, &program).await? {
        say("コンパイルできない。上のエラーが示す箇所を直す。");
        return Ok(false);
    }

    let ran = run(Command::new(program), limit).await.context("答えを動かせない")?;
    print(&ran.output);
    let Some(status) = ran.status else {
        let seconds = limit.as_secs();
        say(&format!(
            "{seconds} 秒たっても終わらないので止めた。無限ループがないかを確かめる。\
             もっと待つなら --limit に秒数を書く。"
        ));
        return Ok(false);
    };
    // 合否の理由は、検査が出力している。どちらでもない終わり方だけを、ここで説明する。
    if !matches!(status.code(), Some(PASSED | FAILED)) {
        say("答えが、検査の途中で終わった。\
             終わらない再帰、際限なく増えるコレクション、exit の呼び出しがないかを確かめる。");
    }
    Ok(status.code() == Some(PASSED))
}

/// [`child::run`] が長引いたら、どれだけ待つかを知らせる。
async fn run(command: Command, limit: Duration) -> std::io::Result<child::Ran> {
    let _notice = Notice::new(&format!("判定している。上限は {} 秒である。", limit.as_secs()));
    child::run(command, limit).await
}

/// 答えと検査を `program` にコンパイルし、成功すれば `true` を返す。
/// エラーと警告は、rustc がそのまま端末に出す。
async fn compile(catalog: &Catalog, key: &str, program: &Path) -> Result<bool> {
    let source = program.with_extension("rs");
    let unwritable = "一時ファイルに書けない。ディスクの空きを確かめる";
    std::fs::write(&source, program_source(catalog, key)).context(unwritable)?;
    let mut rustc = Command::new("rustc");
    // 標準入力から渡すと、パスをルートから数えるので、エラーの場所を端末からそのまま開ける。
    rustc.current_dir(&catalog.root).args(["-", "--edition=2024", "-o"]).arg(program);
    rustc.arg(if has_color() { "--color=always" } else { "--color=never" });
    rustc.stdin(File::open(&source).context(unwritable)?);
    let status = child::wait(rustc).await.context("rustc を動かせない。PATH にあるかを確かめる")?;
    Ok(status.success())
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
