//! 解答に追いつく。読者のファイルはできるだけ残し、替えるものは先に attic へコピーする。

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use track::judge::LAST;

use crate::project::{FILES, Outcome, Project};

/// 替えるファイルの組。[`FILES`] のすべての部分集合で、少ない順に試す。
const CHOICES: [&[&str]; 8] = [
    &[],
    &["lock"],
    &["store"],
    &["worker"],
    &["lock", "store"],
    &["lock", "worker"],
    &["store", "worker"],
    &FILES,
];

/// `cargo catch-up`。ステップ `step` に通るまで、ファイルを解答に替える。
pub fn run(project: &Project, step: usize) -> Outcome<bool> {
    if !project.custom.is_empty() || step > LAST {
        let sentence = format!(
            "替えられるのは、ひな型の言語の、ステップ 9 までのファイルだけである。\
             track/solutions/{step} を読んで書き写す。"
        );
        return Err(sentence.into());
    }

    let attic = back_up(project)?;
    // エラーでも読者のファイルを元に戻すので、ここでは `?` で抜けない。
    let choice = find_choice(project, step, &attic);
    if let Ok(Some(replaced)) = choice {
        project.record_passed(step)?;
        if replaced.is_empty() {
            // 何も替えていないので、コピーは残さない。
            fs::remove_dir_all(attic)?;
            println!("ステップ {step} には、もう通っている。何も替えなかった。");
        } else {
            report(project, step, &attic, replaced);
        }
        return Ok(true);
    }

    // どれも替えない組を入れて、読者のファイルを元に戻す。
    install(project, step, &attic, &[])?;
    fs::remove_dir_all(attic)?;

    // 通らなかったわけを知らせる。探す途中のエラーがあれば、それを先にする。
    choice?;
    // 処理系がないか古ければ、どの組もビルドできない。読者の変更のせいではない。
    if let Some(sentence) = project.language.toolchain_problem() {
        return Err(sentence.into());
    }
    Err("3 つとも解答にしても通らないので、元に戻した。main など、ほかのファイルの変更を戻す。"
        .into())
}

/// 解答に替えればステップ `step` に通る、いちばん小さい組。見つかれば、替えたままにする。
fn find_choice(
    project: &Project,
    step: usize,
    attic: &Path,
) -> Outcome<Option<&'static [&'static str]>> {
    for replaced in CHOICES {
        install(project, step, attic, replaced)?;
        // 読者のファイルと解答は、組み合わせるとビルドできないことがある。
        if project.compile().is_err() {
            continue;
        }
        // 組ごとの途中の結果は、読者に見せない。
        let failure = project.judge(step, step, |_| {})?;
        if failure.is_none() {
            return Ok(Some(replaced));
        }
    }
    Ok(None)
}

/// `replaced` をステップ `step` の解答に、ほかを `attic` の元のファイルにする。
fn install(project: &Project, step: usize, attic: &Path, replaced: &[&str]) -> Outcome<()> {
    for stem in FILES {
        let name = file_name(project, stem);
        let source =
            if replaced.contains(&stem) { solution(step, &name) } else { attic.join(name) };
        // コピーでなく書き込みにする。更新時刻が変わらないと、cargo がビルドし直さない。
        fs::write(project.file(stem), fs::read(source)?)?;
    }
    Ok(())
}

/// `lock.rs` のような、ディレクトリを除いたファイルの名前。
fn file_name(project: &Project, stem: &str) -> String {
    format!("{stem}.{}", project.language.extension)
}

/// ステップ `step` までで、ファイル `name` を最後に書き換えた解答。
fn solution(step: usize, name: &str) -> PathBuf {
    let paths = (0..=step).map(|it| PathBuf::from(format!("track/solutions/{it}/{name}")));
    // ステップ 0 はひな型で、3 つのファイルがそろっているので、必ず見つかる。
    paths.rev().find(|path| path.exists()).unwrap_or_default()
}

/// 3 つのファイルを、attic の下の新しいディレクトリにコピーする。
fn back_up(project: &Project) -> Outcome<PathBuf> {
    let mut names = (1..).map(|number| PathBuf::from(format!("attic/{number}")));
    // 番号には終わりがないので、必ず見つかる。
    let attic = names.find(|path| !path.exists()).unwrap_or_default();
    fs::create_dir_all(&attic)?;
    for stem in FILES {
        let source = PathBuf::from(project.file(stem));
        // 読者が消したファイルは、空のファイルとして扱う。
        let text = if source.exists() { fs::read(source)? } else { Vec::new() };
        fs::write(attic.join(file_name(project, stem)), text)?;
    }
    Ok(attic)
}

/// 何を替えたかを、差分とともに見せる。
fn report(project: &Project, step: usize, attic: &Path, replaced: &[&str]) {
    let mut names = Vec::new();
    for stem in replaced {
        let name = file_name(project, stem);
        show_difference(&attic.join(&name), project.file(stem).as_ref());
        names.push(name);
    }
    println!("\n{} を解答に替えて、ステップ {step} に通った。", names.join("、"));
    println!("元のファイルは {} にある。", attic.display());
}

/// ステップ `step` の解答が、前のステップから変えたところを見せる。
pub fn show_change(project: &Project, step: usize) {
    for name in FILES.map(|stem| file_name(project, stem)) {
        show_difference(&solution(step - 1, &name), &solution(step, &name));
    }
}

/// `old` から `new` への差分を、git で見せる。
fn show_difference(old: &Path, new: &Path) {
    let mut diff = Command::new("git");
    diff.args(["--no-pager", "diff", "--no-index"]).arg(old).arg(new);
    // 差分があると git は 1 で終わるので、起動できたかどうかだけを見る。
    if diff.status().is_err() {
        println!("git がないので、{} の差分は見せられない。", new.display());
    }
}
