//! コマンド `show`。筋書きと表を今のコードで実行し、端末の文字で見せる。
//! スナップショットは読まない。

use anyhow::{Context as _, Result, bail};
use golden::Chapter;
use snapshots::Content;
use unicode_width::UnicodeWidthStr as _;
use workbook::cli::runner::Show;
use workbook::system::names::no_such;
use workbook::system::terminal::print;

use crate::chapters;

/// 名前がなければ章の一覧を、章の名前なら中の名前を、`章::名前` ならその図か表を見せる。
///
/// # Errors
/// その名前のものがないか、今のコードでは実行できないとき。
pub fn run(arguments: &Show) -> Result<()> {
    let text = match &arguments.name {
        Some(name) => find(name)?,
        None => overview()?,
    };
    print(&text);
    Ok(())
}

/// 章の一覧。名前は全部で数百あるので、章ごとの数だけを見せる。
fn overview() -> Result<String> {
    let mut rows = Vec::new();
    for chapter in chapters::each() {
        let chapter = chapter?;
        let tables = chapter.tables.len();
        // 表でないものは、時系列も絵も「図」として数える。
        let figures = chapter.names().count() - tables;
        rows.push((chapter.name.to_owned(), format!("図 {figures:3}、表 {tables:2}")));
    }
    let rows = aligned(&rows);
    Ok(format!(
        "{rows}章の中の名前は cargo run -- show fencing のように、\
         図は cargo run -- show fencing::gc_pause のように見る。\n"
    ))
}

/// `chapter` の中の、名前と題の一覧。
fn list(chapter: &Chapter) -> String {
    let mut rows = Vec::new();
    for name in chapter.names() {
        // 規則を壊して実行できなくなったものがあっても、ほかの名前は見せる。
        let title = match chapter.run(name) {
            Ok((_, content)) => title(content),
            Err(_) => "(今のコードでは実行できない)".to_owned(),
        };
        rows.push((key(chapter, name), title));
    }
    aligned(&rows)
}

/// (名前, 説明) を、説明の桁をそろえて並べる。空白は字数で補うので、名前は半角に限る。
pub fn aligned(rows: &[(String, String)]) -> String {
    let widest = rows.iter().map(|(key, _)| key.width()).max().unwrap_or_default();
    rows.iter().map(|(key, title)| format!("{key:widest$}  {title}\n")).collect()
}

/// 一覧に出す題。表には題がないので、列の名前で代える。
fn title(content: Content) -> String {
    match content {
        Content::Timeline(timeline) => timeline.title,
        Content::Table(table) => format!("(表) {}", table.header.join("、")),
        Content::Drawing(drawing) => format!("(絵) {}", drawing.title),
    }
}

/// コマンドに渡す、`章::名前` の形の名前。
fn key(chapter: &Chapter, name: &str) -> String {
    format!("{}::{name}", chapter.name)
}

/// `wanted` が指す章の中の名前の一覧か、図や表の文字。
fn find(wanted: &str) -> Result<String> {
    // 見つからなかったときに、近い名前を探す候補。
    let mut others = Vec::new();
    for chapter in chapters::each() {
        let chapter = chapter?;
        if chapter.name == wanted {
            return Ok(list(&chapter));
        }
        for name in chapter.names() {
            let key = key(&chapter, name);
            if key == wanted {
                let (_, content) = chapter
                    .run(name)
                    .with_context(|| format!("{wanted} は、今のコードでは実行できない"))?;
                return Ok(content.text());
            }
            others.push(key);
        }
    }
    bail!("{}すべての名前は cargo run -- show で見られる。", no_such("筋書きや表", wanted, &others))
}
