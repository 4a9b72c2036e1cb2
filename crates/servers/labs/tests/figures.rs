//! 章の図と表を、スナップショットに固定する。本は、このスナップショットから組み立てる。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(labs::chapter());
    Ok(())
}
