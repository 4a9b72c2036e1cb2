//! 章の図と表を、スナップショットに固定する。本は、このスナップショットから組み立てる。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(leaderless::chapter());
    Ok(())
}

/// 表のセルが指す反例には害の印があり、本文に置いた図にはない。
#[test]
fn harm_is_marked_only_in_the_counterexamples() -> anyhow::Result<()> {
    let harmless =
        |name: &str, _: &_| if golden::is_cell_run(name) { None } else { Some(Vec::new()) };
    Ok(leaderless::chapter().assert_harm_is_marked(harmless)?)
}
