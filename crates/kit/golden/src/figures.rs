//! 章の図と表を、スナップショットと比べる。テストの中で時系列を表示してもよい。

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use snapshots::{Error, Pinned};

use crate::chapter::{Chapter, ChapterError};
use crate::is_updating;

/// 章の図と表を作り直し、スナップショットと比べる。章の `tests/figures.rs` から呼ぶ。
///
/// cargo はテストを名前の順に動かし、落ちたところで止まる。
/// `figures` は `rules` より前なので、規則を壊した読者は、変わった時系列を初めに見る。
/// マクロなのは、insta が、呼び出したファイルの隣にスナップショットを置くからである。
/// 中で `?` を使うので、呼び出すテストは `Result` を返す。
///
/// 環境変数 `FIGURE` に名前があれば、比べる代わりに、その図か表を表示してテストを終える。
#[macro_export]
macro_rules! assert_pinned {
    ($chapter:expr) => {
        let chapter = $chapter;
        assert_eq!(chapter.name, env!("CARGO_PKG_NAME"));
        if let Ok(name) = std::env::var("FIGURE") {
            return Ok(chapter.show(&name)?);
        }
        let items: Result<Vec<_>, _> = chapter.names().map(|name| chapter.run(name)).collect();
        let records = $crate::records(&items?)?;
        insta::with_settings!({ prepend_module_to_snapshot => false }, {
            for (name, text) in &records {
                insta::assert_snapshot!(format!("stories__{name}"), text);
            }
        });
        let unused = $crate::settle(env!("CARGO_MANIFEST_DIR").as_ref(), &records)?;
        assert!(
            unused.is_empty(),
            "章にない図や表のスナップショットがある。\
             INSTA_UPDATE=always をつけると消える: {unused:?}"
        );
    };
}

impl Chapter {
    /// `name` の図か表を表示する。通ったテストの出力は cargo が隠すので、標準出力に直接書く。
    ///
    /// # Errors
    /// その名前の図や表を作れないとき。
    pub fn show(&self, name: &str) -> Result<(), ChapterError> {
        let (_, content) = self.run(name)?;
        // 表示できなくても、テストの結果は変わらない。
        let _ = io::stdout().write_all(format!("\n{}\n", content.text()).as_bytes());
        Ok(())
    }
}

/// [`assert_pinned`] の後始末。章の `records` のどれでもないスナップショットを返す。
///
/// `chapter` は章のクレートのディレクトリ、`records` は、スナップショットの名前と中身の組である。
/// 固定し直すとき(`INSTA_UPDATE=always`)は、返さずに消す。
///
/// # Errors
/// ファイルを消せないとき。
pub fn settle(chapter: &Path, records: &[(String, String)]) -> Result<Vec<PathBuf>, Error> {
    let pinned = Pinned::of(chapter);
    let used: Vec<PathBuf> = records.iter().map(|(name, _)| pinned.path(name)).collect();
    let unused = pinned.paths().into_iter().filter(|path| !used.contains(path)).collect();
    if !is_updating() {
        return Ok(unused);
    }
    for path in unused {
        std::fs::remove_file(&path).map_err(|error| Error::Io(path, error))?;
    }
    Ok(Vec::new())
}
