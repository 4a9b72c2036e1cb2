//! ステップの解答のある場所。同じファイルを、本に載せ、読者のプロジェクトにもコピーする。

use std::path::{Path, PathBuf};

use snapshots::CHAPTERS;
use track::process::Backend;

/// 読者が書くファイル。
const FILES: [&str; 5] = ["lock.rs", "store.rs", "worker.rs", Backend::LUA, Backend::SQL];

/// 章 `chapter` のステップが書き換えるファイル。
pub(crate) fn of(root: &Path, chapter: &str) -> impl Iterator<Item = PathBuf> + use<> {
    let source = root.join(CHAPTERS).join(chapter).join("src");
    FILES.into_iter().map(move |file| source.join(file)).filter(|path| path.exists())
}

/// 読者が書くファイルの、書き始める前のもの。
pub(crate) fn starter(root: &Path) -> [PathBuf; FILES.len()] {
    FILES.map(|file| root.join("crates/kit/track/project/src").join(file))
}
