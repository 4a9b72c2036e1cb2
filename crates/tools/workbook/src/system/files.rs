//! ファイルの読み書きのうち、いくつものコマンドが使うもの。

use std::fs::{self, DirEntry};
use std::io::Write as _;
use std::path::Path;

use anyhow::{Context as _, Result};

/// `path` の中身。読めなければ、エラーにパスを添える。
pub(crate) fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("{} を読めない", path.display()))
}

/// `folder` の直下にあるもの。ディレクトリがないか読めなければ、空とみなす。
pub(crate) fn entries(folder: &Path) -> impl Iterator<Item = DirEntry> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten()
}

/// 中身が違うときだけ、`path` を書き換える。
/// 同じ中身でも書けば、変更を監視しているツールがビルドし直す。
pub(crate) fn replace(path: &Path, text: &str) -> Result<()> {
    if fs::read_to_string(path).is_ok_and(|old| old == text) {
        return Ok(());
    }
    write_atomically(path, text).with_context(|| format!("{} を書けない", path.display()))
}

/// 書きかけの中身を読まれないように、隣の一時ファイルに書いてから名前を変える。
fn write_atomically(path: &Path, text: &str) -> Result<()> {
    let folder = path.parent().context("親のディレクトリがない")?;
    fs::create_dir_all(folder)?;
    let mut fresh = tempfile::Builder::new().prefix(".new").tempfile_in(folder)?;
    fresh.write_all(text.as_bytes())?;
    fresh.persist(path)?;
    Ok(())
}
