//! 判定の結果を左右するファイルの、ハッシュ値。
//! 更新時刻は、コピーやブランチの切り替えで当てにならなくなるので、中身を見る。

use std::collections::HashSet;
use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

use track::process::Backend;

/// ソースのファイルの拡張子。
const CODE: [&str; 9] = ["rs", "go", "py", "ts", "mts", "cts", "js", "mjs", "cjs"];
/// 依存や設定を書くファイルの拡張子。
const SETTINGS: [&str; 3] = ["json", "toml", "mod"];
/// プロジェクトの直下にある、読者のプログラムではないディレクトリ。
const FOREIGN: [&str; 6] = [".git", ".judge", ".venv", "attic", "node_modules", "target"];

/// `paths` の名前と中身の、ハッシュ値。
pub(crate) fn of(paths: &[PathBuf]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for path in paths {
        (path.file_name(), fs::read(path).ok()).hash(&mut hasher);
        // プロジェクトごと移しても変わらないように、場所は、相対パスのときだけ含める。
        path.is_relative().then_some(path).hash(&mut hasher);
    }
    hasher.finish()
}

/// プロジェクトの中の、プログラムが読みうるファイル。パスの順に並ぶ。
///
/// どのファイルも、ほかのファイルの関数を呼べるので、ステップごとには分けない。
pub(crate) fn sources() -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut directories = vec![PathBuf::from(".")];
    // シンボリックリンクはたどるが、同じディレクトリには二度入らない。
    let mut visited = HashSet::new();
    while let Some(directory) = directories.pop() {
        if !visited.insert(directory.canonicalize().ok()) {
            continue;
        }
        for entry in fs::read_dir(directory).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.is_dir() && !FOREIGN.iter().any(|name| path == Path::new(".").join(name)) {
                directories.push(path);
            } else if path.is_file() && is_source(&path) {
                files.push(path);
            }
        }
    }
    files.sort();
    files
}

/// `./` で始まる `path` が、プログラムの一部でありうるか。
fn is_source(path: &Path) -> bool {
    let has_extension = |list: &[&str]| list.iter().any(|it| path.extension() == Some(it.as_ref()));
    // エディターやツールの隠しファイルと控えは、保存しなくても変わる。
    let is_hidden = path.iter().skip(1).any(|name| name.as_encoded_bytes().starts_with(b"."));
    if is_hidden || path.to_string_lossy().ends_with(['~', '#']) {
        return false;
    }
    let is_script = path.ends_with(Backend::LUA) || path.ends_with(Backend::SQL);
    !is_script && (path.starts_with("./src") || has_extension(&CODE) || has_extension(&SETTINGS))
}
