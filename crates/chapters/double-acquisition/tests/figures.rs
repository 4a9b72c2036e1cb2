//! 章の図と表を、スナップショットに固定する。本は、このスナップショットからビルドする。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(double_acquisition::chapter());
    Ok(double_acquisition::chapter().show("gc_pause")?)
}
