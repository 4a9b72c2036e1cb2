//! 解答に追いつく。読者のファイルはできるだけ残し、替えるものは先に attic へコピーする。

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::terminal::{ProgressLine, has_color, remedy, say};

use crate::project::{Project, Result, SOLUTIONS};
use crate::sources::FILES;
use crate::{cache, next_action, server_steps};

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
pub(crate) fn run(project: &Project, step: usize) -> Result<bool> {
    STEPS[step - 1].backend.require()?;
    // ステップ 10 と 11 の事故は、ステップ 9 のワーカーで起こす。この 2 つは、互いには依存しない。
    if step <= LAST_PROGRAM_STEP || project.custom.is_empty() {
        replace_program(project, step.min(LAST_PROGRAM_STEP))?;
    }
    if step > LAST_PROGRAM_STEP {
        replace_script(project, step)?;
    }
    cache::set_task(None)?;
    say(&next_action::after_step(step));
    Ok(true)
}

/// ステップ `step` の Lua か SQL が判定に通らなければ、解答に替える。
fn replace_script(project: &Project, step: usize) -> Result<()> {
    let files = [server_steps::file(project, STEPS[step - 1].backend)];
    let [file] = &files;
    if is_solution(step, file) || server_steps::judge(project, step)?.is_ok() {
        report_nothing(step);
        return Ok(());
    }
    let attic = back_up(&files)?;
    overwrite(file, &solution(step, file)).inspect_err(|_| point_to_originals(&attic))?;
    cache::complete(&step.to_string())?;
    report(step, &files, &attic);
    Ok(())
}

/// ステップ `step` に通るまで、ロックサーバー、ストア、ワーカーを解答に替える。
fn replace_program(project: &Project, step: usize) -> Result<()> {
    if !project.custom.is_empty() {
        let remedy = format!("{SOLUTIONS}/{step} を読んで書き写す。");
        return Err(format!("替えられるのは、ひな型の言語のファイルだけである。{remedy}").into());
    }
    // 処理系がないか古ければ、どの組もビルドできない。
    if let Some(sentence) = project.sources.language.toolchain_problem() {
        return Err(sentence.into());
    }

    let attic = back_up(&paths(project, &FILES))?;
    // エラーでも読者のファイルを元に戻すので、ここでは `?` で抜けない。
    let choice = find_choice(project, step, &attic);
    if let Ok(Some(replaced)) = choice {
        cache::advance(step)?;
        cache::set_failing(None)?;
        if replaced.is_empty() {
            // 何も替えていないので、コピーは残さない。
            fs::remove_dir_all(attic)?;
            report_nothing(step);
        } else {
            report(step, &paths(project, replaced), &attic);
        }
        return Ok(());
    }

    // どれも替えない組を入れて、読者のファイルを元に戻す。
    install(project, step, &attic, &[]).inspect_err(|_| point_to_originals(&attic))?;
    fs::remove_dir_all(attic)?;

    // 通らなかったわけを知らせる。探す途中のエラーがあれば、それを先にする。
    choice?;
    Err("3 つとも解答にしても通らないので、元に戻した。main など、ほかのファイルの変更を戻す。"
        .into())
}

/// 解答に替えればステップ `step` に通る、いちばん小さい組。見つかれば、替えたままにする。
fn find_choice(
    project: &Project,
    step: usize,
    attic: &Path,
) -> Result<Option<&'static [&'static str]>> {
    let files = paths(project, &FILES);
    let notice = ProgressLine::new("どのファイルを解答に替えるかを調べている。");
    for (tried, replaced) in CHOICES.into_iter().enumerate() {
        notice.advance(100 * tried / CHOICES.len());
        install(project, step, attic, replaced)?;
        if files.iter().any(|file| is_outdated(step, file)) || !builds(project)? {
            continue;
        }
        // 解答だけの組が通ることは、本のテストが確かめてある。
        if files.iter().all(|file| is_solution(step, file)) {
            return Ok(Some(replaced));
        }
        // 組ごとの途中の結果は、読者に見せない。
        let failure = project.judge(step, step, &|_| {})?;
        if failure.is_none() {
            return Ok(Some(replaced));
        }
    }
    Ok(None)
}

/// ビルドできるか。読者のファイルと解答は、組み合わせるとビルドできないことがある。
fn builds(project: &Project) -> Result<bool> {
    match project.compile() {
        // OS のエラーは、ファイルを替えても直らない。
        Err(error) if remedy(&error.to_string()).is_some() => Err(error),
        compiled => Ok(compiled.is_ok()),
    }
}

/// `replaced` をステップ `step` の解答に、ほかを `attic` の元のファイルにする。
fn install(project: &Project, step: usize, attic: &Path, replaced: &[&str]) -> Result<()> {
    for stem in FILES {
        let file = PathBuf::from(project.sources.file(stem));
        let is_replaced = replaced.contains(&stem);
        let source = if is_replaced { solution(step, &file) } else { same_name_in(attic, &file) };
        overwrite(&file, &source)?;
    }
    Ok(())
}

/// `file` の中身を、`source` のものにする。コピーと違い、更新時刻が進むので、エディターが気づく。
fn overwrite(file: &Path, source: &Path) -> io::Result<()> {
    fs::write(file, fs::read(source)?)
}

/// `lock` のような名前 `stems` の、ソースのファイル。
fn paths(project: &Project, stems: &[&str]) -> Vec<PathBuf> {
    stems.iter().map(|stem| project.sources.file(stem).into()).collect()
}

/// `directory` の中の、`file` と同じ名前のファイル。
fn same_name_in(directory: &Path, file: &Path) -> PathBuf {
    directory.join(file.file_name().unwrap_or_default())
}

/// ステップ `step` までで、`file` を最後に書き換えた解答。
fn solution(step: usize, file: &Path) -> PathBuf {
    let paths = (0..=step).map(|it| same_name_in(format!("{SOLUTIONS}/{it}").as_ref(), file));
    // ステップ 0 はひな型で、3 つのファイルがそろっているので、必ず見つかる。
    paths.rev().find(|path| path.exists()).unwrap_or_default()
}

/// `file` が、ステップ `step` の解答と同じか。
fn is_solution(step: usize, file: &Path) -> bool {
    fs::read(file).ok() == fs::read(solution(step, file)).ok()
}

/// `file` が、ステップ `step` までに書き換えるはずの、ひな型か前の解答のままか。
fn is_outdated(step: usize, file: &Path) -> bool {
    !is_solution(step, file) && (0..step).any(|earlier| is_solution(earlier, file))
}

/// `files` を、attic の下の新しいディレクトリにコピーする。
fn back_up(files: &[PathBuf]) -> Result<PathBuf> {
    let mut names = (1..).map(|number| PathBuf::from(format!("attic/{number}")));
    // 番号には終わりがないので、必ず見つかる。
    let attic = names.find(|path| !path.exists()).unwrap_or_default();
    copy_into(&attic, files)?;
    Ok(attic)
}

/// まだない `directory` を作り、`files` をコピーする。
/// 欠けたコピーは本物と見分けられないので、失敗したら `directory` ごと消す。
pub(crate) fn copy_into(directory: &Path, files: &[PathBuf]) -> io::Result<()> {
    fs::create_dir_all(directory)?;
    let copied = files.iter().try_for_each(|file| {
        // 読者が消したファイルは、空のファイルとして扱う。
        let text = if file.exists() { fs::read(file)? } else { Vec::new() };
        fs::write(same_name_in(directory, file), text)
    });
    if copied.is_err() {
        // 伝えるのは元の失敗なので、片づけの失敗は捨てる。
        let _ = fs::remove_dir_all(directory);
    }
    copied
}

/// ステップ `step` では、何も替えなかったことを知らせる。
fn report_nothing(step: usize) {
    say(&format!("ステップ {step} には、もう通っている。何も替えなかった。"));
}

/// 替えたファイル `replaced` を、`attic` の元のファイルとの差分とともに見せる。
fn report(step: usize, replaced: &[PathBuf], attic: &Path) {
    let mut names = Vec::new();
    for file in replaced {
        show_difference(&same_name_in(attic, file), file);
        names.push(file.file_name().unwrap_or_default().to_string_lossy());
    }
    say(&format!("\n{} を解答に替えて、ステップ {step} を済ませた。", names.join("、")));
    point_to_originals(attic);
}

/// 元のファイルが `attic` にあることを知らせる。
fn point_to_originals(attic: &Path) {
    say(&format!("元のファイルは {} にある。", attic.display()));
}

/// ステップ `step` の解答が書き換えるファイル。
pub(crate) fn changed(project: &Project, step: usize) -> Vec<PathBuf> {
    let mut files = paths(project, &FILES);
    files.retain(|file| solution(step - 1, file) != solution(step, file));
    files
}

/// ステップ `step` の解答が、前のステップから変えたところを見せる。
pub(crate) fn show_change(project: &Project, step: usize) {
    for file in changed(project, step) {
        show_difference(&solution(step - 1, &file), &solution(step, &file));
    }
}

/// `old` から `new` への差分を、git で見せる。
fn show_difference(old: &Path, new: &Path) {
    let mut diff = Command::new("git");
    let color = if has_color() { "--color" } else { "--no-color" };
    diff.args(["--no-pager", "diff", "--no-index", color]).arg(old).arg(new);
    // 差分があると git は 1 で終わるので、起動できたかどうかだけを見る。
    if diff.status().is_err() {
        say(&format!("git がないので、{} の差分は見せられない。", new.display()));
    }
}
