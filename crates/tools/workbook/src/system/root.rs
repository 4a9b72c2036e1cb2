//! ワークスペースのルート。

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

/// ルートを見つける。今のディレクトリに book.toml があればそこ、
/// なければビルドしたときのワークスペース。
///
/// # Errors
/// どちらにも book.toml がないとき。
pub(crate) fn find() -> Result<PathBuf> {
    let current = std::env::current_dir().unwrap_or_default();
    let built = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    choose(&current, &built)
}

fn choose(current: &Path, built: &Path) -> Result<PathBuf> {
    let has_book = |folder: &&Path| folder.join("book.toml").is_file();
    match [current, built].into_iter().find(has_book) {
        Some(root) => Ok(root.canonicalize().unwrap_or_else(|_| root.to_owned())),
        None => {
            bail!("book.toml が見つからない。本のあるワークスペースのルートに移ってから動かす。")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_current_folder_comes_first() {
        let current = tempfile::tempdir().unwrap();
        let built = tempfile::tempdir().unwrap();
        let chosen = || choose(current.path(), built.path());
        let error = chosen().unwrap_err().to_string();
        assert!(error.starts_with("book.toml が見つからない。"), "{error}");
        for folder in [built.path(), current.path()] {
            std::fs::write(folder.join("book.toml"), "").unwrap();
            assert_eq!(chosen().unwrap(), folder.canonicalize().unwrap());
        }
    }
}
