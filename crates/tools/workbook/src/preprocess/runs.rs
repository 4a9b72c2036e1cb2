//! 表のセルが指す実行のうち、どの原稿にも置かれていないものを、別のページに載せる。
//!
//! そのページを mdBook の章にすると、目次と印刷用のページにも入ってしまう。
//! そこで、できあがった HTML を原稿の下の [`FOLDER`] に書く。
//! mdBook は Markdown でないファイルをそのままコピーするので、素の mdBook でも同じ本になる。

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use chart::{Cell, Table};
use mdbook_preprocessor::PreprocessorContext;
use snapshot_format::ContentKind;

use crate::html::typography::{breakable, escape};
use crate::library::{Item, Library};
use crate::preprocess::numbering::{Page, Place, Places, relative};
use crate::preprocess::{player, tables};
use crate::system::files;

/// ページの置き場所。ビルドのたびに作るので、Git の管理の外に置く。
const FOLDER: &str = "runs";
/// ページのテンプレート。`TITLE`、`BOOK`、`CONTENT` を置き換える。
const TEMPLATE: &str = include_str!("runs.html");
/// 図を 1 手ずつ動かすスクリプト。
const PLAYER: &str = "theme/player.js";
/// 1 ページに載せる実行の数の上限。ページの重さを抑える。
const PER_PAGE: usize = 20;

/// 1 つのセルが指す実行。
struct Run<'a> {
    /// 実行の時系列
    item: &'a Item,
    cell: Cell<'a>,
    /// セルの行と列の見出し
    heading: String,
    /// セルのある表
    table: Place,
}

/// 置かれていない実行のすべて。2 つの表が同じ実行を指すときは、先の表のページに載せる。
#[derive(Default)]
pub(super) struct Runs<'a> {
    /// ページのパスから、そこに載せる実行を引く
    pages: BTreeMap<PathBuf, Vec<Run<'a>>>,
    /// `章::名前` から、(載せるページのパス, 図の id) を引く
    anchors: BTreeMap<&'a str, (PathBuf, String)>,
}

impl<'a> Runs<'a> {
    /// 本に置かれた表のセルから集める。
    ///
    /// # Errors
    /// セルの指す名前がないとき。
    pub(super) fn collect(library: &'a Library, places: &Places) -> Result<Runs<'a>> {
        let mut runs = Runs::default();
        for table in library.items().filter(|item| item.entry.kind == ContentKind::Table) {
            // どのページにも置かれていない表は、飛ばす。
            let Some(place) = places.home(&table.key()) else { continue };
            runs.add_table(table, place, library, places)?;
        }
        Ok(runs)
    }

    /// `place` に置かれた表 `table` のセルが指す実行を、[`PER_PAGE`] 個ずつのページに分けて加える。
    fn add_table(
        &mut self,
        table: &'a Item,
        place: &Place,
        library: &'a Library,
        places: &Places,
    ) -> Result<()> {
        let mut added = 0;
        for (heading, cell) in headed(table.table()?) {
            let Some(key) = cell.run else { continue };
            // 原稿に置かれた実行と、もう集めた実行には、リンクの行き先がある。
            if places.home(key).is_some() || self.anchors.contains_key(key) {
                continue;
            }
            let item = library.find(key).with_context(|| format!("表 {} のセル", table.key()))?;
            // セルは表や絵も指せるが、このページに載せるのは時系列だけである。
            if item.entry.kind != ContentKind::Timeline {
                continue;
            }

            // ページの番号は、表ごとに 1 から数える。
            let file =
                format!("{}-{}-{}.html", table.chapter, table.entry.name, added / PER_PAGE + 1);
            let path = Path::new(FOLDER).join(file);
            added += 1;
            self.anchors.insert(key, (path.clone(), item.id()));
            let run = Run { item, cell, heading, table: place.clone() };
            self.pages.entry(path).or_default().push(run);
        }
        Ok(())
    }

    /// `from` のページから見た、実行 `key` のアドレス。ここに集めた実行でなければ `None`。
    #[must_use]
    pub(super) fn address(&self, key: &str, from: &Page) -> Option<String> {
        let (path, id) = self.anchors.get(key)?;
        Some(format!("{}#{id}", relative(&from.path, path)))
    }

    /// すべてのページを書き、前のビルドが書いた要らないページを消す。
    /// スタイルシートを作ったあとで呼ぶ。
    ///
    /// # Errors
    /// 時系列のスナップショットを読めないとき。書けないとき。
    pub(super) fn write(&self, context: &PreprocessorContext) -> Result<()> {
        let PreprocessorContext { root, config, .. } = context;
        let book = config.book.title.as_deref().unwrap_or_default();

        // 原稿のディレクトリからのパスと、そこに書く中身。
        let mut fresh = BTreeMap::new();
        for (path, runs) in &self.pages {
            fresh.insert(path.clone(), page(path, runs, book)?);
        }

        // mdBook はスタイルシートの名前にハッシュ値を入れるので、本のものを名前で指せない。
        // そこで、スタイルシートとスクリプトのコピーをページの隣に置く。
        if !fresh.is_empty() {
            let read = |path: &Path| files::read(&root.join(path));
            let sheets = config.html_config().unwrap_or_default().additional_css;
            let sheets = sheets.iter().map(|path| read(path)).collect::<Result<_>>()?;
            fresh.insert(Path::new(FOLDER).join("runs.css"), sheets);
            fresh.insert(Path::new(FOLDER).join("runs.js"), read(Path::new(PLAYER))?);
        }

        let src = root.join(&config.book.src);
        remove_stale(&src, &fresh)?;
        for (path, text) in &fresh {
            files::replace(&src.join(path), text)?;
        }
        Ok(())
    }
}

/// 前のビルドが `src` の下に書いたページのうち、`fresh` にないものを消す。
fn remove_stale(src: &Path, fresh: &BTreeMap<PathBuf, String>) -> Result<()> {
    for name in files::names(&src.join(FOLDER))? {
        let path = Path::new(FOLDER).join(&name);
        if name.ends_with(".html") && !fresh.contains_key(&path) {
            std::fs::remove_file(src.join(&path))
                .with_context(|| format!("{} を消せない", path.display()))?;
        }
    }
    Ok(())
}

/// 表の本体のセルのそれぞれに、「行 / 列」の形の見出しをつける。行の頭のセルには、行だけをつける。
fn headed(table: &Table) -> Vec<(String, Cell<'_>)> {
    let columns: Vec<&str> = table.header.iter().map(|head| Cell::read(head).words).collect();
    // `corner` は左上のセルで、行の見出しが何であるかを述べる。
    let Some((corner, columns)) = columns.split_first() else { return Vec::new() };
    let mut cells = Vec::new();
    for row in &table.rows {
        let mut row = row.iter().map(|cell| Cell::read(cell));
        let Some(first) = row.next() else { continue };
        let mut head = first.words.to_owned();
        // 数だけの見出しでは、何の数か分からない。
        if head.starts_with(|letter: char| letter.is_ascii_digit()) {
            head = format!("{corner} {head}");
        }
        cells.push((head.clone(), first));
        for (column, cell) in columns.iter().zip(row) {
            cells.push((format!("{head} / {column}"), cell));
        }
    }
    cells
}

/// 1 つの表の `runs` を載せた、`path` のページの HTML。`book` は書名である。
fn page(path: &Path, runs: &[Run<'_>], book: &str) -> Result<String> {
    let table = &runs.first().context("実行のないページがある")?.table;
    let title = format!("{} のもとになった実行", table.label);
    let sections = runs.iter().map(|run| run.section(path)).collect::<Result<String>>()?;
    // mdBook を通らないので、原稿へのリンクをここでページへのリンクにする。
    let content = format!("<h1>{}</h1>{sections}", breakable(&title)).replace(".md#", ".html#");
    Ok(TEMPLATE
        .replace("TITLE", &title)
        .replace("BOOK", &escape(book))
        .replace("CONTENT", &content))
}

impl Run<'_> {
    /// `path` のページに載せる、この実行の見出しと図と、表へ戻るリンク。
    fn section(&self, path: &Path) -> Result<String> {
        let Run { item, table, .. } = self;
        // 本文の図ではないので、番号の代わりに「実行」と書く。
        let place = Place {
            id: item.id(),
            label: "実行".to_owned(),
            provenance: item.entry.provenance,
            commands: item.command().into_iter().collect(),
            path: path.to_owned(),
            ..table.clone()
        };
        let timeline = item.timeline()?;
        let figure = player::timeline(timeline, &place, &timeline.title);
        let heading = breakable(&self.heading);
        let result = tables::result(self.cell);
        let back = format!("{}#{}", relative(path, &table.path), table.id);
        Ok(format!(
            "<section class=\"run\"><h2>{heading}</h2>\
             <p>{result} <a href=\"{back}\">{} に戻る</a></p>{figure}</section>",
            table.label
        ))
    }
}
