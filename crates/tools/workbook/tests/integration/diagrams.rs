//! 手で描いた概念図を、ページに置く。

use anyhow::Result;

use crate::fixture::Fixture;

const FILE: &str = "book/diagrams/demo/cast.svg";
const PAGE: &str = "# 見本\n\n{{#timeline gc_pause 時系列}}\n\n{{#diagram cast 構成}}\n";

/// 図形 `inside` を 4 行目に置いた、概念図の SVG。
fn source(inside: &str) -> String {
    format!(
        "<svg viewBox=\"0 0 324 90\">\n<title>題</title><desc>文。</desc>\n\n{inside}\n</svg>\n"
    )
}

#[test]
fn a_diagram_is_inlined_numbered_and_can_be_referred_to() -> Result<()> {
    let book = Fixture::demo()?;
    book.write(FILE, &source("<text>ロックサービス</text>"))?;
    book.write("book/demo.md", PAGE)?;
    book.write("book/other.md", "# 次\n\n{{#ref demo::cast}}\n")?;
    book.build()?;
    let page = book.page("demo.html")?;
    for part in ["<text>ロックサービス</text>", "<li>文。</li>", "</a> 構成<", ">(概念図)<"]
    {
        assert!(page.contains(part), "{part}");
    }
    assert!(book.page("other.html")?.contains(r#"<a href="demo.html#fig-demo-cast">図 1-2</a>"#));
    Ok(())
}

#[test]
fn a_missing_or_wrong_diagram_names_its_file() -> Result<()> {
    let book = Fixture::demo()?;
    assert_eq!(
        book.refusal(PAGE)?,
        format!(
            "本をビルドできない: book/demo.md: demo::cast という概念図はない。\
             新しく描くなら、{FILE} に置く。"
        )
    );
    // 使えない属性がある。
    book.write(FILE, &source("<rect fill=\"red\"/>"))?;
    let told = book.failure()?;
    assert!(told.contains(&format!("{FILE}: 4 行目: <rect> の fill は使えない。")), "{told}");
    // 概念図でないものを指している。
    let told = book.refusal("{{#diagram gc_pause 図}}\n")?;
    assert!(told.ends_with("demo::gc_pause は概念図ではない。{{#timeline}} で置く。"), "{told}");
    // 章の表と、名前が重なっている。
    book.write("book/diagrams/demo/ways.svg", &source(""))?;
    let told = book.failure()?;
    assert!(told.ends_with("book/diagrams/demo/ways.svg の名前を変える。"), "{told}");
    Ok(())
}
