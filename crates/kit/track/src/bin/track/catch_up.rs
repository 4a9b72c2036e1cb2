//! 解答に追いつく。読者のファイルはできるだけ残し、替えるものは先に attic へコピーする。

#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_dir as symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::terminal::{ProgressLine, has_color, remedy, say};

use crate::project::{Project, Result, SOLUTIONS};
use crate::sources::{FILES, with_own_module};
use crate::{cache, next_action, server_steps};

/// 解答との組み合わせを試す、プロジェクトのコピー。途中で止められても、読者のファイルは変わらない。
const TRIAL: &str = ".judge/trial";
/// 替えるファイルの組。[`FILES`] のすべての部分集合で、少ない順に試す。
/// 最後の組は、ファイルの名前を替えたプログラムのために、`main` もひな型に戻す。
const CHOICES: [&[&str]; 9] = [
    &[],
    &["lock"],
    &["store"],
    &["worker"],
    &["lock", "store"],
    &["lock", "worker"],
    &["store", "worker"],
    &FILES,
    &["lock", "store", "worker", "main"],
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
    replace(step, &files)?;
    Ok(cache::complete(&step.to_string())?)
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

    let root = env::current_dir()?;
    let choice = find_choice(project, step, &root);
    env::set_current_dir(root)?;
    // 消せなくても、次に試すときに消す。
    let _ = fs::remove_dir_all(TRIAL);

    let stems = choice?;
    if stems.is_empty() {
        report_nothing(step);
        cache::advance(step)?;
    } else {
        replace(step, &paths(project, stems))?;
        // 先のステップで足したものは、替えたファイルと一緒に attic へ移った。
        cache::set_furthest(step)?;
    }
    if stems.contains(&"main") {
        say("main もひな型に戻したので、ほかの自分のファイルは、使われないまま残っている。");
    }
    Ok(cache::set_failing(None)?)
}

/// 解答に替えればステップ `step` に通る、いちばん小さい組。プロジェクト `root` の [`TRIAL`] へ移って試す。
fn find_choice(project: &Project, step: usize, root: &Path) -> Result<&'static [&'static str]> {
    let notice = ProgressLine::new("どのファイルを解答に替えるかを調べている。");
    let mut obstacle = String::new();
    for (tried, replaced) in CHOICES.into_iter().enumerate() {
        notice.advance(100 * tried / CHOICES.len());
        enter_trial(project, root)?;
        for file in paths(project, replaced) {
            install(step, &file)?;
        }
        if paths(project, &FILES).iter().any(|file| is_outdated(step, file)) {
            continue;
        }
        let Some(found) = find_obstacle(project, step)? else { return Ok(replaced) };
        obstacle = found;
    }
    Err(format!(
        "{obstacle}\n\n解答に替えても通らないので、何も替えなかった。\n\
         解答を入れるなら、上に名前の出た自分のファイルを attic へ移してから、やり直す。\n\
         自分の構成のまま進むなら、{SOLUTIONS}/{step} を読んで書き写す。"
    )
    .into())
}

/// いまのファイルがステップ `step` に通らないなら、そのわけ。
fn find_obstacle(project: &Project, step: usize) -> Result<Option<String>> {
    match project.compile().map_err(|error| error.to_string()) {
        // OS のエラーは、ファイルを替えても直らない。
        Err(message) if remedy(&message).is_some() => return Err(message.into()),
        Err(message) => return Ok(Some(message)),
        Ok(_) => {}
    }
    // 解答だけのプログラムが通ることは、本のテストが確かめてある。
    let files = project.sources.code_files();
    if files.iter().all(|file| is_solution(step, file)) {
        return Ok(None);
    }
    // 組ごとの途中の結果は、読者に見せない。
    let Some(failure) = project.judge(step, step, &|_| {})? else { return Ok(None) };
    let others = files.iter().filter(|file| !is_solution(step, file));
    let names = Vec::from_iter(others.map(|file| file.display().to_string())).join("、");
    Ok(Some(format!("{names} を含むプログラムが、ステップ {} に通らない。", failure.step)))
}

/// プロジェクト `root` から [`TRIAL`] を作り直して、そこへ移る。
/// 書き換えうるのは、ソースのディレクトリの直下だけなので、ほかのディレクトリはリンクで済ませる。
fn enter_trial(project: &Project, root: &Path) -> io::Result<()> {
    env::set_current_dir(root)?;
    // 初めは、まだない。
    let _ = fs::remove_dir_all(TRIAL);
    mirror(root, TRIAL.as_ref(), &root.join(&project.sources.directory))?;
    env::set_current_dir(TRIAL)
}

/// `from` の中身を、`to` にコピーする。`source` の外のディレクトリは、リンクにする。
fn mirror(from: &Path, to: &Path, source: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let path = entry?.path();
        let copy = same_name_in(to, &path);
        // Go では、ソースのディレクトリがプロジェクトの直下である。
        if path.is_dir() && path.starts_with(source) && !source.join(".judge").exists() {
            mirror(&path, &copy, source)?;
        } else if path.is_file() {
            fs::copy(path, copy)?;
        } else {
            symlink(path, copy)?;
        }
    }
    Ok(())
}

/// `files` を、attic にコピーしてから、ステップ `step` の解答に替える。
fn replace(step: usize, files: &[PathBuf]) -> Result<()> {
    let attic = back_up(files)?;
    let originals = format!("替える前にあったファイルは、{} にある。", attic.display());
    for file in files {
        install(step, file).inspect_err(|_| say(&originals))?;
    }
    let mut names = Vec::new();
    for file in files {
        show_difference(&same_name_in(&attic, file), file);
        names.push(file.file_name().unwrap_or_default().to_string_lossy());
    }
    say(&format!(
        "\n{} を解答に替えて、ステップ {step} を済ませた。\n{originals}",
        names.join("、")
    ));
    Ok(())
}

/// `file` を、ステップ `step` の解答にする。コピーと違い、更新時刻が進むので、エディターが気づく。
fn install(step: usize, file: &Path) -> io::Result<()> {
    fs::write(file, with_own_module(fs::read_to_string(solution(step, file))?))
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
    // 読者の足したファイルには解答がないので、どのファイルとも違う空のパスを返す。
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
    let existing = files.iter().filter(|file| file.exists());
    create(&attic, existing.map(|file| Ok((same_name_in("".as_ref(), file), fs::read(file)?))))?;
    if Path::new("go.mod").exists() {
        // 別のモジュールにしておかないと、go test ./... が、欠けたプログラムをビルドしようとする。
        fs::write("attic/go.mod", "module attic\n")?;
    }
    Ok(attic)
}

/// まだない `directory` を作り、`files` の名前と中身のファイルを置く。
/// 欠けたコピーは本物と見分けられないので、そろえてから名前をつける。
pub(crate) fn create(
    directory: &Path,
    files: impl Iterator<Item = io::Result<(PathBuf, Vec<u8>)>>,
) -> io::Result<()> {
    // 途中で止められた前回の残りがあれば、捨てる。
    let _ = fs::remove_dir_all(TRIAL);
    fs::create_dir(TRIAL)?;
    for file in files {
        let (name, bytes) = file?;
        let path = Path::new(TRIAL).join(name);
        fs::create_dir_all(path.with_file_name(""))?;
        fs::write(path, bytes)?;
    }
    fs::create_dir_all(directory)?;
    fs::rename(TRIAL, directory)
}

/// ステップ `step` では、何も替えなかったことを知らせる。
fn report_nothing(step: usize) {
    say(&format!("ステップ {step} には、もう通っている。何も替えなかった。"));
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
    let old = if old.exists() { old } else { "/dev/null".as_ref() };
    let mut diff = Command::new("git");
    let color = if has_color() { "--color" } else { "--no-color" };
    diff.args(["--no-pager", "diff", "--no-index", color]).arg(old).arg(new);
    // 差分があると git は 1 で終わるので、起動できたかどうかだけを見る。
    if diff.status().is_err() {
        say(&format!("git がないので、{} の差分は見せられない。", new.display()));
    }
}
