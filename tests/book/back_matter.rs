//! 巻末のページ。どの製品の行も出典を持つ。

use anyhow::Result;
use tests::read;

#[test]
fn every_product_has_a_source() -> Result<()> {
    let page = read("book/systems.md")?;
    let bodies = page.split("|---|\n").skip(1);
    let rows: Vec<&str> =
        bodies.flat_map(|body| body.lines().take_while(|line| line.starts_with('|'))).collect();
    assert!(!rows.is_empty(), "systems.md に製品の行がない");
    for row in rows {
        assert!(row.contains("](references.md#"), "出典を references.md に足して指す: {row}");
    }
    Ok(())
}
