//! `cargo run -- exercise`。問題をコピーし、読者の答えを判定し、次にすることを知らせる。
//!
//! `catalog` はどんな演習があるかを、`answers` は読者の答えと進み具合を知る。
//! `judge` は 1 つの答えを判定し、`list` は一覧を、`watch` は `--watch` を受け持つ。
//! 子プロセスを動かす `child` と、保存を見張る `saves` は、演習のことを知らない。

mod answers;
pub(crate) mod args;
pub(crate) mod catalog;
mod child;
mod judge;
mod list;
mod saves;
mod watch;

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result};

use answers::Answers;
use args::{Action, Exercise};
use catalog::Catalog;
use judge::Outcome;

use crate::system::interrupt::{self, until_stopped};
use crate::system::terminal::{print, say};

const FINISHED: &str = "すべての演習を解いた。";

/// コマンドを動かす。
///
/// # Errors
/// その名前の演習がないとき、ファイルを読み書きできないとき、rustc を動かせないとき。
pub(crate) fn run(root: &Path, arguments: Exercise) -> Result<ExitCode> {
    let answers = Answers { catalog: Catalog::open(root)? };
    let catalog = &answers.catalog;
    let limit = Duration::from_secs(arguments.limit);
    let find = |name: Option<String>| match name {
        Some(name) => catalog.find(&name),
        None => answers.opened()?.or(answers.next()?).context("4-1 のように、演習を指定する。"),
    };

    // サブコマンドは、名前やオプションと一緒には書けない。clap が先にエラーにする。
    match (arguments.action, arguments.name) {
        (None, name) if arguments.watch => {
            let named = name.map(|name| catalog.find(&name)).transpose()?;
            match named.or(answers.current()?) {
                Some(key) => until_stopped(watch::run(&answers, key, limit), ())?,
                None => say(FINISHED),
            }
        }
        (None, None) => list::show(&answers)?,
        // 途中で止められた判定を、合格と取り違えられないようにする。
        (None, name) => {
            return until_stopped(once(&answers, find(name)?, limit), interrupt::CODE.into());
        }
        (Some(Action::Hint { name, more }), _) => {
            // 合格した演習に、ヒントは要らない。
            let key = find(name.or(answers.current()?.map(str::to_owned)))?;
            let again = format!("cargo run -- exercise hint {} --more", catalog.number(key));
            hint(catalog, key, more, &again)?;
        }
        (Some(Action::Solution { name }), _) => print(&catalog.solution(find(name)?)?),
        (Some(Action::Reset { name }), _) => reset(&answers, find(name)?)?,
    }
    Ok(ExitCode::SUCCESS)
}

/// 次に解く演習か、すべて解き終えたことを述べる文。
fn next_exercise(answers: &Answers) -> Result<String> {
    let Some(key) = answers.current()? else { return Ok(FINISHED.to_owned()) };
    let number = answers.catalog.number(key);
    let kind = answers.catalog.kind(key).label;
    Ok(format!("次の演習は、cargo run -- exercise {number} --watch で始める({kind})。"))
}

/// 文を、端末の幅で折って知らせる。
fn tell(text: &str) {
    say(&chart::wrap(text));
}

/// 演習 `key` を 1 回だけ判定する。
async fn once(answers: &Answers, key: &str, limit: Duration) -> Result<ExitCode> {
    match attempt(answers, key, limit).await? {
        Outcome::Passed => {
            say(&next_exercise(answers)?);
            return Ok(ExitCode::SUCCESS);
        }
        Outcome::Failed => {
            say("直したら、同じコマンドを打つ。ヒントは cargo run -- exercise hint で見られる。");
        }
        // ヒントには、文法のことは書いていない。
        Outcome::CompileError => {}
    }
    Ok(ExitCode::FAILURE)
}

/// 答えがなければ問題をコピーし、判定する。
async fn attempt(answers: &Answers, key: &str, limit: Duration) -> Result<Outcome> {
    let catalog = &answers.catalog;
    let number = catalog.number(key);
    say(&format!("== {}", catalog.heading(key)?));
    answers.begin(key)?;
    answers.remember_opened(key)?;

    // 判定の間に書き換えられた答えを合格と記録しないように、判定の前に読んでおく。
    let answer = answers.read(key)?;
    let starter = catalog.starter(key)?;
    let outcome = judge::judge(catalog, key, limit).await?;
    let result = match outcome {
        Outcome::Passed => {
            print(&format!("\n✓ 演習 {number} は合格。\n{}", catalog.lesson(key)?));
            answers.remember_pass(key, &answer)?;
            say(&format!("本の解答は、cargo run -- exercise solution {number} で見られる。"));
            return Ok(outcome);
        }
        Outcome::CompileError => "✗ コンパイルできない。次のファイルの、上のエラーが示す行を直す。",
        Outcome::Failed if answer == starter => &format!(
            "演習 {number} はこれからである。次のファイルにコピーした問題を読んで、書き換える。"
        ),
        Outcome::Failed => &format!("✗ 演習 {number} は不合格。次のファイルを直す。"),
    };
    say(&format!("\n{result}\n  {}", answers.shown_path(key)));
    // 答えをコピーしたあとで本が更新されると、古い問題を解いていることがある。
    if statement(&answer) != statement(&starter) {
        say(&format!(
            "答えの初めにある問題の文が、今の本と違う。\n\
             cargo run -- exercise reset {number} で、答えをバックアップして今の問題に戻せる。"
        ));
    }
    if outcome == Outcome::CompileError {
        say("文法は、「この本の使い方」のページの「Rust の読み方」にある(book/usage.md)。");
    }
    Ok(outcome)
}

/// 問題の文。`//!` で始まる行をすべて集める。
fn statement(source: &str) -> Vec<&str> {
    source.lines().filter(|line| line.starts_with("//!")).collect()
}

/// 1 つ目のヒントを見せる。`more` なら、残りも見せる。`again` は、そのために打つものである。
fn hint(catalog: &Catalog, key: &str, more: bool, again: &str) -> Result<()> {
    for (stage, hint) in (1..).zip(catalog.hints(key)?) {
        if stage > 1 && !more {
            say(&format!("次のヒントは、{again} で見られる。"));
            return Ok(());
        }
        tell(&format!("演習 {} のヒント {stage}: {hint}", catalog.number(key)));
    }
    say(&format!("解答は、cargo run -- exercise solution {} で見られる。", catalog.number(key)));
    Ok(())
}

/// 答えを問題に戻し、前の答えをどこに残したかを知らせる。
fn reset(answers: &Answers, key: &str) -> Result<()> {
    let file = answers.shown_path(key);
    match answers.reset(key)? {
        Some(backup) => say(&format!("{file} を問題に戻した。\n前の答えは {backup} に残した。")),
        None => say(&format!("{file} は問題のままである。")),
    }
    Ok(())
}
