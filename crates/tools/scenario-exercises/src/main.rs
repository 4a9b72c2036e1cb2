//! 筋書きを書く演習の判定。`cargo run -- exercise` が、演習の名前と答えのファイルを渡して動かす。
//!
//! 章のプログラムをリンクするので、`workbook` とは別の実行ファイルにしてある。

mod catalog;
mod goal;
mod judge;
mod near_miss;
#[cfg(test)]
mod tests;

use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};

use catalog::{EXERCISES, Exercise};
use judge::Verdict;

fn main() -> Result<ExitCode> {
    // このクレートのフォルダーで cargo run と打っても、ここへ来る。
    let usage = "演習は、本のフォルダーへ移って、cargo run -- exercise で動かす。";
    let [_, key, file] = &std::env::args().collect::<Vec<_>>()[..] else { bail!(usage) };
    let exercise = EXERCISES.iter().find(|it| it.key == key).context(usage)?;
    let answer = std::fs::read_to_string(file).with_context(|| format!("{file} を読めない"))?;

    // 終了コードの意味は、`workbook` の `exercise/judge.rs` にある。
    if !is_intact(exercise)? {
        return Ok(ExitCode::FAILURE);
    }
    let (report, code) = match exercise.judge(&answer) {
        Verdict::Passed(report) => (report, 80),
        Verdict::Failed(report) => (report, 81),
    };
    println!("{report}");
    Ok(ExitCode::from(code))
}

/// [`Exercise::is_intact`] は答えの判定より重いので、この実行ファイルが変わるまで、結果を隣に控える。
fn is_intact(exercise: &Exercise) -> Result<bool> {
    let executable = std::env::current_exe()?;
    let built = format!("{:?}", executable.metadata()?.modified()?);
    let note = executable.with_extension(format!("intact-{}", exercise.step));
    if std::fs::read_to_string(&note).is_ok_and(|noted| noted == built) {
        return Ok(true);
    }
    if !exercise.is_intact() {
        return Ok(false);
    }
    // 控えられなくても、次にまた調べるだけである。
    let _ = std::fs::write(note, built);
    Ok(true)
}
