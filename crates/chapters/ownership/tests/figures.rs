//! 章の図と表を、スナップショットに固定する。本は、このスナップショットからビルドする。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(ownership::chapter());
    Ok(ownership::chapter().show("late_release")?)
}
