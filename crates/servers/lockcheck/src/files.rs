//! ファイルの読み書き。失敗したら、パスと理由と直し方を 1 文で述べる。

use std::path::Path;
use std::{fs, io};

use anyhow::{Result, anyhow};
use report_card::Card;

use crate::error::{cause, printable};

/// メッセージに引ける形のパス。
pub(crate) fn shown(path: &Path) -> String {
    printable(&path.display().to_string())
}

/// `--json` で保存した成績表を読む。
pub(crate) fn load_card(path: &Path) -> Result<Card> {
    let bytes = fs::read(path).map_err(|error| {
        anyhow!("{} を読めない({})ので、パスと権限を確かめる。", shown(path), cause(&error))
    })?;
    serde_json::from_slice(&bytes).map_err(|error| {
        anyhow!("{} の {} 行目を読めないので、--json で保存し直す。", shown(path), error.line())
    })
}

pub(crate) fn save(path: &Path, contents: &str) -> Result<()> {
    fs::write(path, contents).map_err(|error| unwritable(path, &error))
}

/// `path` に書けることを、中身は変えずに確かめる。
pub(crate) fn require_writable(path: &Path) -> Result<()> {
    let checked = if path.exists() {
        fs::File::options().append(true).open(path).map(drop)
    } else {
        fs::File::create_new(path).and_then(|_| fs::remove_file(path))
    };
    checked.map_err(|error| unwritable(path, &error))
}

/// `path` に書けなかったことを述べる。
pub(crate) fn unwritable(path: &Path, error: &io::Error) -> anyhow::Error {
    anyhow!(
        "{} に書けない({})ので、パス、権限、ディスクの空きを確かめる。",
        shown(path),
        cause(error)
    )
}
