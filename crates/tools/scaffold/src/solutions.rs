//! ステップの解答のある場所。同じファイルを、本に載せ、読者のプロジェクトにもコピーする。

use std::path::{Path, PathBuf};

use track::judge::{STEPS, Step};
use track::process::Backend;

/// 読者が書くファイル。
const FILES: [&str; 5] = ["lock.rs", "store.rs", "worker.rs", Backend::LUA, Backend::SQL];
/// ひな型と、Rust でない言語の解答のあるディレクトリ。
const TEMPLATES: &str = "crates/kit/track/languages";

/// ルートから見た、`step` の Rust の解答のあるフォルダー。
fn source(step: &Step) -> PathBuf {
    format!("crates/chapters/{:02}-{}/src", step.chapter, step.page).into()
}

/// `step` が書き換えるファイル。
pub fn of(root: &Path, step: &Step) -> impl Iterator<Item = PathBuf> + use<> {
    let source = root.join(source(step));
    FILES.into_iter().map(move |file| source.join(file)).filter(|path| path.exists())
}

/// 読者が書くファイルの、書き始める前のもの。
pub fn starter(root: &Path) -> [PathBuf; FILES.len()] {
    FILES.map(|file| root.join("crates/kit/track/languages/rust/project/src").join(file))
}

/// ひな型か解答のファイル `path` の、読者のプロジェクトでの名前。ほかのファイルでは `None`。
/// `path` は、ルートから数える。
pub fn name_in_project(path: &Path) -> Option<String> {
    let name = path.file_name()?.to_str()?;
    let folder = path.parent()?;
    let is_template = folder.starts_with(TEMPLATES);
    let is_step = STEPS.iter().any(|step| folder == source(step));
    let is_solution = is_step && FILES.contains(&name);
    if !is_template && !is_solution {
        return None;
    }
    if folder.ends_with("exam1") {
        return Some(format!("exam1/{name}"));
    }
    match path.extension()?.to_str()? {
        "rs" | "py" | "ts" => Some(format!("src/{name}")),
        // Go のプロジェクトには `src` がない。Lua と SQL は、どの言語の読者も使う。
        _ => Some(name.to_owned()),
    }
}
