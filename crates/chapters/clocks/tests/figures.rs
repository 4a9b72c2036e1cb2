//! 章の図と表を、スナップショットに固定する。本は、このスナップショットからビルドする。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(clocks::chapter());
    // 固定とは別に、直したプログラムが延長する時系列を、端末に表示する。
    Ok(clocks::chapter().show("renewed")?)
}
