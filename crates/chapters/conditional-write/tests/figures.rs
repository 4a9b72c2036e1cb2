//! 章の図と表を、スナップショットに固定する。本は、このスナップショットからビルドする。

use chart::Impact;

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(conditional_write::chapter());
    Ok(())
}

/// モールの図の印は届いた順序から決めているので、最後に残った値と突き合わせる。
#[test]
fn a_run_on_the_mall_is_harmful_exactly_when_the_old_stock_stays() -> anyhow::Result<()> {
    let mut runs = 0;
    for source in conditional_write::chapter().timelines {
        let run = (source.make)()?;
        if run.lane("モール").is_none() {
            continue;
        }
        let last = run.steps.iter().rev().find_map(|step| step.facts.get("値"));
        let is_harmful = run.impact() == Some(Impact::Harm);
        assert_eq!(is_harmful, last.is_some_and(|it| it == "97"), "{}", run.text());
        runs += 1;
    }
    assert_eq!(runs, 12, "4 つの守り方と、3 つの遅れ方");
    Ok(())
}
