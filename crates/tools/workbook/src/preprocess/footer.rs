//! ページの終わりに添える、その章のフォルダーと、テストを動かすコマンド。

use std::collections::BTreeSet;

use super::directives::{Directive, Found};
use super::numbering::Page;
use crate::library::Library;

/// `directives` を持つ `page` の結び。
///
/// 載せたコードを章の `cargo test` が動かさないページは、原稿 `text` に `<!-- 結び: 文 -->` と書き、
/// それを動かすコマンドと、要るサーバーを述べる。
pub(super) fn footer(
    library: &Library,
    page: &Page,
    directives: &[Found<'_>],
    text: &str,
) -> String {
    let written = text.split_once("<!-- 結び: ").and_then(|(_, rest)| rest.split_once(" -->"));
    let written = written.map_or("", |(sentence, _)| sentence);
    let prints_rule = text.contains("{{#code ") || text.contains("{{#change ");
    // 貼るコードは、章のクレートにはない。
    let is_run_elsewhere = !written.is_empty() || text.contains("{{#include files/");
    let has_code = page.is_numbered() && (prints_rule || !is_run_elsewhere);
    let sentences = tests(library, page, directives, has_code) + written;
    if sentences.is_empty() {
        return sentences;
    }
    format!("\n\n<div class=\"pinned\" data-unsearched>\n\n{sentences}\n\n</div>\n")
}

/// 図のテストの場所とコマンド。`has_code` なら、章のコードもそこで動く。
fn tests(library: &Library, page: &Page, directives: &[Found<'_>], has_code: bool) -> String {
    let mut crates = BTreeSet::new();
    // 番号のある章には、同じ名前のクレートがある。
    if has_code {
        crates.insert(page.stem.clone());
    }
    // ほかの章の図を借りていれば、そのクレートも挙げる。
    for name in directives.iter().flat_map(|found| pinned_names(found.directive)) {
        if let Some((chapter, _)) = page.key(name).split_once("::") {
            crates.insert(chapter.to_owned());
        }
    }
    if crates.is_empty() || page.stem == "index" {
        return String::new();
    }
    let folders = crates.iter().filter_map(|name| library.folders.get(name));
    let folders: Vec<_> = folders.map(|folder| format!("`{folder}`")).collect();
    let folders = folders.join(" と ");
    let packages = Vec::from_iter(crates).join(" -p ");
    let subject = if has_code { "Rust のコードとテスト" } else { "図と表のテスト" };
    format!("{subject}は {folders} にあり、`cargo test -p {packages}` で動く。")
}

/// `directive` が置く図や表のうち、章のテストが固定したものの名前。
fn pinned_names(directive: Directive<'_>) -> Vec<&str> {
    match directive {
        Directive::Timeline { name, .. }
        | Directive::Table { name, .. }
        | Directive::Drawing { name, .. } => vec![name],
        Directive::Demo { off, on, .. } => vec![off, on],
        _ => Vec::new(),
    }
}
