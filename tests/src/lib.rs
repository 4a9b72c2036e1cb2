//! 本とコードの一致を確かめるテスト。テストは `book`、`commands.rs`、`track` にあり、ここには共通のツールだけを置く。

use std::io;
use std::path::PathBuf;

// フォルダーを移したら、ビルドし直させる。わけは `crates/kit/workspace-hack` にある。
const _: Option<&str> = option_env!("BOOK_FOLDER");

/// ワークスペースのルート。
#[must_use]
pub fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// パッケージ `name` のディレクトリ。
///
/// # Errors
/// その名前のパッケージがないとき。
pub fn crate_dir(name: &str) -> io::Result<PathBuf> {
    // 最後の空の名前は、ルートの直下(`tests`)を指す。
    let groups = ["crates/chapters", "crates/kit", "crates/tools", "crates/servers", "crates", ""];
    for group in groups {
        for entry in std::fs::read_dir(root().join(group))? {
            let entry = entry?;
            let is_named =
                snapshot_format::without_number(&entry.file_name().to_string_lossy()) == name;
            if is_named && entry.path().join("Cargo.toml").exists() {
                return Ok(entry.path());
            }
        }
    }
    Err(io::Error::other(format!("クレート {name} がない")))
}

/// ルートからのパスで指したファイルを読む。
///
/// # Errors
/// 読めないとき。どのファイルかを添える。
pub fn read(path: &str) -> io::Result<String> {
    let error = |error: io::Error| io::Error::new(error.kind(), format!("{path}: {error}"));
    std::fs::read_to_string(root().join(path)).map_err(error)
}

/// 原稿。ファイルの名前の順に、(`lease.md` のような名前, 中身)。
///
/// # Errors
/// 読めないとき。
pub fn pages() -> io::Result<Vec<(String, String)>> {
    let mut pages = Vec::new();
    for entry in std::fs::read_dir(root().join("book"))? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".md") && !name.starts_with('.') {
            let text = read(&format!("book/{name}"))?;
            pages.push((name, text));
        }
    }
    pages.sort();
    Ok(pages)
}

/// すべての原稿をつないだもの。
///
/// # Errors
/// 読めないとき。
pub fn whole_book() -> io::Result<String> {
    Ok(pages()?.into_iter().map(|(_, text)| text).collect())
}
