//! 1 つの答えをコンパイルして動かし、結果を伝える。
//!
//! 検査は標準ライブラリしか使わないので、cargo を通さずに rustc でコンパイルする。1 秒もかからず、
//! 前のビルド結果を使わないので、バックアップから戻した答えや、同時に動く cargo に影響されない。

use std::env::consts::EXE_EXTENSION;
use std::fs::File;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result};

use super::answers::name;
use super::catalog::FOLDER;
use super::child;
use crate::system::terminal::{print, say};

/// 検査の終了コード。答えが自分で呼んだ `exit` と取り違えないように、ありふれた値を避ける。
const PASSED: i32 = 80;
const FAILED: i32 = 81;

/// 演習 `key` の答えを判定し、合格なら `true` を返す。`limit` は、答えを動かす時間の上限である。
pub(super) async fn judge(root: &Path, key: &str, limit: Duration) -> Result<bool> {
    // システムの一時ディレクトリには実行を禁じたものがあるので、`target` の下に作る。
    let target = root.join("target");
    let folder = std::fs::create_dir_all(&target).and_then(|()| tempfile::tempdir_in(&target));
    let folder =
        folder.context("コンパイルした答えの置き場所を作れない。ディスクの空きを確かめる")?;

    let program = folder.path().join("answer").with_extension(EXE_EXTENSION);
    if !compile(root, key, &program).await? {
        say("コンパイルできない。上のエラーが示す箇所を直す。");
        return Ok(false);
    }

    let ran = child::run(Command::new(program), limit).await.context("答えを動かせない")?;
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

/// 答えと検査を `program` にコンパイルし、成功すれば `true` を返す。
/// エラーと警告は、rustc がそのまま端末に出す。
async fn compile(root: &Path, key: &str, program: &Path) -> Result<bool> {
    let source = program.with_extension("rs");
    let unwritable = "一時ファイルに書けない。ディスクの空きを確かめる";
    std::fs::write(&source, program_source(key)).context(unwritable)?;
    let mut rustc = Command::new("rustc");
    // 標準入力から渡すと、パスをルートから数えるので、エラーの場所を端末からそのまま開ける。
    rustc.current_dir(root).args(["-", "--edition=2024", "-o"]).arg(program);
    rustc.stdin(File::open(&source).context(unwritable)?);
    let status = child::wait(rustc).await.context("rustc を動かせない。PATH にあるかを確かめる")?;
    Ok(status.success())
}

/// クレート `exercises` のうち、この演習の検査だけを取り込んで、答えを動かすプログラム。
///
/// 答えは `exercises::Verdict` と `exercises::checks::…` を使う。そのパスが通るように、
/// プログラム自身を `exercises` と名付け、同じ位置にモジュールを置く。
fn program_source(key: &str) -> String {
    let module = key.replace(['/', '-'], "_");
    let answer = name(key);
    format!(
        r#"extern crate self as exercises;
        #[allow(unused)] #[path = "{FOLDER}/src/judge.rs"] mod judge;
        use judge::Verdict;
        #[allow(unused)] #[path = "{FOLDER}"] mod checks {{
            #[path = "{key}/check.rs"] pub mod {module};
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
            eprintln!("不合格: {{failure:?}}");
            std::process::exit({FAILED});
        }}"#
    )
}
