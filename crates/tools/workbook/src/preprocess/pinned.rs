//! ページの終わりに添える、その章のテストを動かすコマンドと、図と表のスナップショットの名前。

use std::collections::BTreeSet;

use anyhow::Result;

use super::directives::{Directive, Found};
use super::numbering::{DEMO, Page, Places};
use crate::library::Library;

/// `directives` を持つ `page` の結び。表紙と、章の番号も固定した図や表もないページでは、空である。
///
/// # Errors
/// 本のどこにも置かれていない図や表があるとき。
pub(super) fn footer(
    page: &Page,
    directives: &[Found<'_>],
    places: &Places,
    library: &Library,
) -> Result<String> {
    let mut crates = BTreeSet::new();
    // 番号のある章には、同じ名前のクレートがある。
    // ほかの章の図を借りていれば、そのクレートも挙げる。
    if page.is_numbered() {
        crates.insert(page.stem.clone());
    }
    let mut figures = Vec::new();
    for found in directives {
        // 番号を引く名前と、スナップショットの名前。デモは、1 つの番号に 2 つの筋書きを持つ。
        let (placed, names) = match found.directive {
            Directive::Timeline { name, .. }
            | Directive::Table { name, .. }
            | Directive::Drawing { name, .. } => (name, vec![name]),
            Directive::Demo { off, on, .. } => (DEMO, vec![off, on]),
            _ => continue,
        };
        let keys: Vec<String> = names.into_iter().map(|name| page.key(name)).collect();
        for (chapter, _) in keys.iter().filter_map(|key| key.split_once("::")) {
            crates.insert(chapter.to_owned());
        }
        let label = &places.get(&page.key(placed), page, library)?.label;
        figures.push(format!("{label} `{}`", keys.join("` と `")));
    }
    if crates.is_empty() || page.stem == "index" {
        return Ok(String::new());
    }
    Ok(html(crates, &figures))
}

/// `crates` のテストを動かすコマンドと、図と表の名前 `figures` を述べる段落。
fn html(crates: BTreeSet<String>, figures: &[String]) -> String {
    let packages: Vec<String> = crates.into_iter().collect();
    let mut text =
        format!("このページのテストは、`cargo test -p {}` で動く。", packages.join(" -p "));
    if !figures.is_empty() {
        text += &format!("[図の出どころ](usage.md#snapshots): {}", figures.join("、"));
    }
    format!("\n\n<div class=\"pinned\" data-unsearched>\n\n{text}\n\n</div>\n")
}
