//! ワークスペースのルート。フォルダーは移されることがあるので、ビルドしたときの場所には頼らない。

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use track::folders::BOOK_FOLDER;

/// ルートを見つける。今のディレクトリ、Cargo か読者のプロジェクトが伝えた場所、
/// この実行ファイルを含むディレクトリの順に、book.toml を探す。
///
/// # Errors
/// どこにも book.toml がないとき。
pub(crate) fn find() -> Result<PathBuf> {
    let current = env::current_dir().unwrap_or_default();
    let told = PathBuf::from(env::var_os(BOOK_FOLDER).unwrap_or_default());
    choose(&current, &told, &env::current_exe().unwrap_or_default())
}

fn choose(current: &Path, told: &Path, executable: &Path) -> Result<PathBuf> {
    let mut folders = [current, told].into_iter().chain(executable.ancestors());
    let root = folders.find(|folder| folder.join("book.toml").is_file());
    let root = root.context("book.toml が見つからない。本のフォルダーに移ってから動かす。")?;
    Ok(root.canonicalize().unwrap_or_else(|_| root.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_current_folder_comes_first_and_the_executables_last() {
        let [current, told, moved] = [(); 3].map(|()| tempfile::tempdir().unwrap());
        let executable = moved.path().join("target/debug/workbook");
        let chosen = || choose(current.path(), told.path(), &executable);
        let error = chosen().unwrap_err().to_string();
        assert!(error.starts_with("book.toml が見つからない。"), "{error}");
        for folder in [moved.path(), told.path(), current.path()] {
            std::fs::write(folder.join("book.toml"), "").unwrap();
            assert_eq!(chosen().unwrap(), folder.canonicalize().unwrap());
        }
    }
}
