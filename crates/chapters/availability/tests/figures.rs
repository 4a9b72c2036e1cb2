//! 章の図と表を、スナップショットに固定する。本は、このスナップショットから組み立てる。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(availability::chapter());
    Ok(())
}

#[test]
fn harm_is_marked_in_the_runs_of_the_harmful_cells() -> anyhow::Result<()> {
    Ok(availability::chapter().assert_harm_is_marked(|_, _| None)?)
}
