//! 巻末のページ。どの問いも章につながり、どの製品の行も出典を持つ。

use anyhow::Result;
use tests::read;

#[test]
fn every_line_of_the_checklist_asks_and_links_to_a_page() -> Result<()> {
    let page = read("book/checklist.md")?;
    let questions: Vec<&str> = page.lines().filter(|line| line.starts_with("- ")).collect();
    assert!(!questions.is_empty(), "checklist.md に問いがない。「- 」で始まる行に書く");
    for question in questions {
        assert!(
            question.contains("か(["),
            "「〜か」で終え、章へのリンクを括弧に入れる: {question}"
        );
    }
    Ok(())
}

#[test]
fn every_product_has_a_source() -> Result<()> {
    let page = read("book/systems.md")?;
    let is_product = |line: &&str| line.starts_with("| ") && !line.starts_with("| 製品 |");
    let rows: Vec<&str> = page.lines().filter(is_product).collect();
    assert!(!rows.is_empty(), "systems.md に製品の行がない");
    for row in rows {
        assert!(row.contains("](references.md#"), "出典を references.md に足して指す: {row}");
    }
    Ok(())
}
