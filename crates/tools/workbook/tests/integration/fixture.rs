//! テストのための小さな本。

use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use chart::Table;
use snapshot_format::{Content, ContentKind, Entry, Pinned};
use tempfile::{NamedTempFile, TempDir};
use workbook::site::build::build;

/// 小さな本の設定。
pub(crate) const BOOK_TOML: &str = r#"
[book]
title = "小さな本"
language = "ja"
src = "book"

[build]
build-dir = "target/book"
create-missing = false

[output.html]
smart-punctuation = false

[output.html.search]
enable = false
"#;

/// ビルドが、mdBook を通さずに読むテーマのファイル。小さな本では、どれも空にする。
pub(crate) const THEME_FILES: [&str; 3] =
    ["theme/aliases.toml", "theme/search-find.js", "theme/player.js"];

/// 一時のディレクトリにある本。
pub(crate) struct Fixture {
    folder: TempDir,
}

impl Fixture {
    /// 章 `demo` だけを持つ本。
    /// ページは `book/demo.md` と `book/other.md`。
    pub(crate) fn demo() -> Result<Fixture> {
        let fixture = Fixture { folder: tempfile::tempdir()? };
        fixture.write("book.toml", BOOK_TOML)?;
        fixture.write("book/SUMMARY.md", "# 目次\n\n- [見本](demo.md)\n- [次](other.md)\n")?;
        fixture.write("book/demo.md", "# 見本\n\n本文。\n")?;
        fixture.write("book/other.md", "# 次\n\n本文。\n")?;
        for path in THEME_FILES {
            fixture.write(path, "")?;
        }
        fixture.write("crates/chapters/demo/Cargo.toml", "")?;
        // 章のテストが固定するのと同じ形で、スナップショットを置く。
        for item in figures_and_tables()? {
            let path = format!("crates/chapters/demo/tests/snapshots/{}.snap.data", item.0.name);
            fixture.write(&path, &snapshot_format::write(&[item])?)?;
        }
        Ok(fixture)
    }

    /// 本のルート。
    pub(crate) fn root(&self) -> &Path {
        self.folder.path()
    }

    /// ルートからのパスで指す。
    pub(crate) fn path(&self, path: &str) -> PathBuf {
        self.root().join(path)
    }

    /// ファイルを書く。
    ///
    /// よそに書いてから、一度に置く。
    /// 書いている途中が見えると、見張りは、空のファイルで一度ビルドし直す。
    pub(crate) fn write(&self, path: &str, text: &str) -> Result<()> {
        let path = self.path(path);
        std::fs::create_dir_all(path.parent().context("親がない")?)?;
        let mut file = NamedTempFile::new()?;
        file.write_all(text.as_bytes())?;
        file.persist(path)?;
        Ok(())
    }

    /// ビルドされたページを読む。
    pub(crate) fn page(&self, name: &str) -> Result<String> {
        Ok(std::fs::read_to_string(self.path("target/book").join(name))?)
    }

    /// ビルドする。
    pub(crate) fn build(&self) -> Result<()> {
        build(self.root()).map(drop)
    }

    /// `demo.md` を `markdown` にしてビルドし、拒否された理由を返す。
    pub(crate) fn refusal(&self, markdown: &str) -> Result<String> {
        self.write("book/demo.md", markdown)?;
        self.failure()
    }

    /// ビルドして、拒否された理由を返す。
    pub(crate) fn failure(&self) -> Result<String> {
        Ok(format!("{:#}", self.build().err().context("ビルドできてしまった")?))
    }
}

/// 章 `demo` の図と表。時系列は本物の章から借りる。
fn figures_and_tables() -> Result<Vec<(Entry, Content)>> {
    let fencing = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../chapters/04-fencing");
    let story = Pinned::all(&fencing)?.into_iter().find(|it| it.entry.name == "gc_pause");
    let story = story.context("fencing::gc_pause がない")?;
    let timeline = story.content()?;

    // `ways` は言葉だけの表、`linked` はセルが 2 つの時系列を指す表である。
    let rows = [["フェンシング 有", "1 < 2 で拒否"], ["フェンシング 無", "受理"]];
    let ways = Table::of(["方法", "結果"], rows.map(|row| row.map(str::to_owned)));
    let row = ["リース", "✓ 拒否 [demo::gc_pause]", "✗ 消える [demo::again]"];
    let linked = Table::of(["方法", "停止", "遅延"], [row.map(str::to_owned)]);

    // 見出しは、名前と種類のほかは、借りた筋書きのものを使う。
    let entry = |name: &str, kind| Entry { name: name.to_owned(), kind, ..story.entry.clone() };
    Ok(vec![
        (entry("gc_pause", ContentKind::Timeline), timeline.clone()),
        (entry("again", ContentKind::Timeline), timeline),
        (entry("ways", ContentKind::Table), Content::Table(ways)),
        (entry("linked", ContentKind::Table), Content::Table(linked)),
    ])
}
