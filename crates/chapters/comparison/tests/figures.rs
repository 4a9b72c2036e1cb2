//! 章の図と表を、スナップショットに固定する。本は、このスナップショットから組み立てる。

use std::collections::BTreeSet;

use anyhow::Result;

#[test]
fn every_figure_and_table_is_pinned() -> Result<()> {
    golden::assert_pinned!(comparison::chapter());
    Ok(())
}

#[test]
fn harm_is_marked_in_the_runs_of_harmful_cells_only() -> Result<()> {
    // 本文に置いた図にはセルがないので、害の出る手を直接書く。
    let told = |name: &str, _: &_| if name == "doubled" { Some(vec![8]) } else { None };
    Ok(comparison::chapter().assert_harm_is_marked(told)?)
}

#[test]
fn no_two_figures_share_a_title_or_a_run() -> Result<()> {
    let mut titles = BTreeSet::new();
    let mut runs = Vec::new();
    for source in comparison::chapter().timelines {
        let run = (source.make)()?;
        let is_new = titles.insert(run.title.clone());
        assert!(is_new, "題が重なる: {}", run.title);
        assert!(!runs.contains(&run.steps), "同じ実行の図がある: {}", run.title);
        runs.push(run.steps);
    }
    Ok(())
}
