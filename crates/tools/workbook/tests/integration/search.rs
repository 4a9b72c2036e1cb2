//! 検索の索引。

use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use workbook::assets::search::{BEGIN, FILE};

use crate::fixture::Fixture;

/// ページ `[パス, 題, 節の並び, 用語の並び]` の中での、パスの位置。
const PATH: usize = 0;
/// ページの中での、節の並びの位置。
const SECTIONS: usize = 2;
/// ページの中での、用語の並びの位置。
const TERMS: usize = 3;
/// 節 `[id, 見出し, 文, 説明している言葉]` の中での、id の位置。
const ID: usize = 0;
/// 節の中での、文の位置。
const TEXT: usize = 2;

/// 索引のスクリプトが、1 行目に持つ JSON。
fn data(book: &Fixture) -> Result<Value> {
    let script = std::fs::read_to_string(book.path(FILE))?;
    let line = script.lines().next().context("空である")?;
    let json = line.strip_prefix(BEGIN).context("書き出しが違う")?;
    Ok(serde_json::from_str(json.trim_end_matches(';'))?)
}

/// 索引のページの並び。目次の順なので、最初は `demo.html` である。
fn index(book: &Fixture) -> Result<Value> {
    Ok(data(book)?["pages"].take())
}

/// 索引の id は mdBook の付ける id をコピーしたものなので、ビルドされたページと突き合わせる。
#[test]
fn every_indexed_heading_exists_in_the_pages() -> Result<()> {
    let book = Fixture::demo()?;
    book.write(
        "book/demo.md",
        "前置き。\n\n# 見本\n\n## `max_token` を、見る!\n\n{{#timeline gc_pause 図}}\n\n\
         ## 問い: A は?\n\n## 問い: A は?\n\n### **太い** 見出し\n\n## 名付けた {#named}\n\n文。\n",
    )?;
    book.build()?;

    let index = index(&book)?;
    let pages = index.as_array().context("並びでない")?;
    assert_eq!(pages.len(), 2, "demo、other");
    let mut ids = Vec::new();
    for page in pages {
        let html = book.page(page[PATH].as_str().context("パスがない")?)?;
        for section in page[SECTIONS].as_array().context("節がない")? {
            let id = section[ID].as_str().context("id がない")?;
            assert!(id.is_empty() || html.contains(&format!(r#" id="{id}""#)), "{id}:\n{html}");
            ids.push(id.to_owned());
        }
    }
    // 最初の空の id は、見出しより前の「前置き。」の節である。
    let expected =
        ["", "見本", "max_token-を見る", "問い-a-は", "問い-a-は-1", "太い-見出し", "named", "次"];
    assert_eq!(ids, expected);
    Ok(())
}

#[test]
fn drawings_and_embedded_values_are_not_indexed() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/demo.md", "# 見本\n\n{{#timeline gc_pause キャプション}}\n")?;
    book.build()?;
    let index = index(&book)?;
    let first_section = &index[0][SECTIONS][0];
    let text = first_section[TEXT].as_str().context("文がない")?;
    let html = book.page("demo.html")?;

    // ページには絵と埋め込んだ値があるが、索引にはキャプションと、手の説明が 1 回だけ入る。
    assert!(html.contains("<title>") && html.contains("<script type"), "{html}");
    assert!(text.lines().any(|line| line == "図 1-1 キャプション"), "{text}");
    assert!(!text.contains("図を言葉で読む"), "ボタンの言葉は、どの図にもある: {text}");
    assert_eq!(text.matches("B がロックを取得した。").count(), 1, "{text}");
    Ok(())
}

/// 見つかった節は、索引の順に並ぶ。章の続きのページは、章のあとに来る。
#[test]
fn the_index_is_in_the_order_of_the_book() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("book/SUMMARY.md", "# 目次\n\n- [見本](demo.md)\n  - [次](other.md)\n")?;
    book.build()?;
    let index = index(&book)?;
    assert_eq!([&index[0][PATH], &index[1][PATH]], ["demo.html", "other.html"]);
    Ok(())
}

/// 書き直せば、見張っている `serve` が、終わりなくビルドし直しかねない。
#[test]
fn an_unchanged_index_is_not_rewritten() -> Result<()> {
    let book = Fixture::demo()?;
    book.build()?;
    let before = std::fs::metadata(book.path(FILE))?.modified()?;
    // 書き直されれば更新時刻が変わるように、間を置く。
    std::thread::sleep(std::time::Duration::from_millis(20));
    book.build()?;
    assert_eq!(std::fs::metadata(book.path(FILE))?.modified()?, before);

    // 原稿が変われば、書き直す。
    book.write("book/other.md", "# 別\n")?;
    book.build()?;
    assert_ne!(std::fs::metadata(book.path(FILE))?.modified()?, before);
    Ok(())
}

#[test]
fn every_row_of_the_glossary_is_a_term() -> Result<()> {
    let book = Fixture::demo()?;
    let glossary = "# 用語集\n\n| 用語 | 英語 | 意味 |\n|---|---|---|\n\
        | <dfn id=\"lease\" data-yomi=\"りーす\">リース</dfn> | lease | \
        期限つきの[ロック](demo.md)。 |\n| 失効 | expire | 期限が来ること。 |\n";
    book.write("book/SUMMARY.md", "# 目次\n\n- [見本](demo.md)\n- [用語集](glossary.md)\n")?;
    book.write("book/glossary.md", glossary)?;
    // 同じ表を、用語集でないページにも置く。
    book.write("book/demo.md", &glossary.replace("demo.md", "glossary.md"))?;
    book.build()?;

    // 最初のページが見本で、次が用語集である。
    let index = index(&book)?;
    assert_eq!(index[0][TERMS], json!([]), "用語集でない表の行");
    let expected = json!([
        { "id": "lease", "yomi": "りーす", "cells": ["リース", "lease", "期限つきのロック。"] },
        { "id": "", "yomi": "", "cells": ["失効", "expire", "期限が来ること。"] },
    ]);
    assert_eq!(index[1][TERMS], expected);
    Ok(())
}

#[test]
fn the_aliases_come_with_the_index_and_their_mistakes_are_named() -> Result<()> {
    let book = Fixture::demo()?;
    book.write("theme/aliases.toml", "[called]\n\"見本\" = \"手本、サンプル\"\n")?;
    book.write("theme/search-find.js", "見つけるしくみ")?;
    book.build()?;
    assert_eq!(data(&book)?["aliases"]["called"]["見本"], "手本、サンプル");
    assert!(std::fs::read_to_string(book.path(FILE))?.ends_with("\n見つけるしくみ"));

    // TOML では、日本語のキーに引用符が要る。
    book.write("theme/aliases.toml", "[called]\n見本 = \"手本\"\n")?;
    let refusal = book.failure()?;
    assert!(refusal.contains("theme/aliases.toml") && refusal.contains("line 2"), "{refusal}");
    Ok(())
}
