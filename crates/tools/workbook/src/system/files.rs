//! ファイルの読み書きのうち、いくつものコマンドが使うもの。

use std::fs;
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};

/// `path` の中身。読めなければ、エラーにパスを添える。
pub(crate) fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("{} を読めない", path.display()))
}

/// なくてもよいファイル `path` の中身。あるのに読めなければ、エラーになる。
pub(crate) fn read_if_present(path: &Path) -> Result<Option<String>> {
    if_present(path, fs::read_to_string(path))
}

/// `path` を読んだ結果 `read` のうち、`path` がないという失敗だけを `None` にする。
pub(crate) fn if_present<T>(path: &Path, read: io::Result<T>) -> Result<Option<T>> {
    let absent = [ErrorKind::NotFound, ErrorKind::NotADirectory];
    match read {
        Err(error) if absent.contains(&error.kind()) => Ok(None),
        _ => read.map(Some).with_context(|| format!("{} を読めない", path.display())),
    }
}

/// `folder` の直下にあるものの名前。名前の順に並ぶ。エディターの作る隠しファイルと控えは除く。
/// ディレクトリがなければ、空である。
pub(crate) fn names(folder: &Path) -> Result<Vec<String>> {
    let read = fs::read_dir(folder).and_then(Iterator::collect);
    let entries: Vec<fs::DirEntry> = if_present(folder, read)?.unwrap_or_default();
    let names = entries.iter().filter_map(|entry| entry.file_name().into_string().ok());
    let mut names: Vec<String> =
        names.filter(|name| !name.starts_with(['.', '#']) && !name.ends_with('~')).collect();
    names.sort();
    Ok(names)
}

/// `folder` の下にある、拡張子が `extension` のすべてのファイル。パスの順に並ぶ。
pub(crate) fn below(folder: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for name in names(folder)? {
        let path = folder.join(name);
        if path.is_dir() {
            paths.extend(below(&path, extension)?);
        } else if path.extension().is_some_and(|it| it == extension) {
            paths.push(path);
        }
    }
    paths.sort();
    Ok(paths)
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

/// 書けなかったわけ `error` と、その対処を述べる文。OS の英語の文は見せない。
pub(crate) fn remedy(error: &io::Error) -> &'static str {
    match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
            "ディスクがいっぱいである。空きを作ってから、やり直す。"
        }
        _ => "書ける場所かを確かめる。",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(target_os = "linux")]
    fn a_full_disk_has_its_own_remedy() {
        let error = fs::write("/dev/full", "a").unwrap_err();
        assert!(remedy(&error).contains("空きを作って"));
    }

    #[test]
    fn only_a_missing_file_is_absent() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a");
        assert_eq!(read_if_present(&path).unwrap(), None);

        fs::write(&path, b"\xff").unwrap();
        assert!(read_if_present(&path).unwrap_err().to_string().ends_with("a を読めない"));
        assert_eq!(read_if_present(&path.join("b")).unwrap(), None);
    }
}
