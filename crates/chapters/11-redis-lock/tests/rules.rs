//! 成績表が、本文の説明どおりであること。取り直して起きたことが変われば、本文も直す。

use anyhow::{Context as _, Result};
use redis_lock::Recorded;
use redis_lock::steps::{COUNTED, GET_DEL, LOSING_DATA, OWN_SERVER, SETNX, SOLUTION};
use report_card::Scenario::{self, *};
use report_card::{Guarantee, Mark};

fn failing(step: Recorded) -> Result<Vec<Scenario>> {
    let outcomes = step.card()?.outcomes.into_iter();
    Ok(outcomes.filter(|it| it.mark() > Mark::Passed).map(|it| it.scenario).collect())
}

#[test]
fn the_solutions_fail_only_when_redis_forgets() -> Result<()> {
    assert_eq!(failing(SOLUTION)?, []);
    assert_eq!(failing(OWN_SERVER)?, []);
    assert_eq!(failing(LOSING_DATA)?, [Amnesia, Failover]);
    Ok(())
}

#[test]
fn only_a_sweep_finds_the_gap_between_two_commands() -> Result<()> {
    assert_eq!(failing(SETNX)?, [Try]);
    assert_eq!(failing(GET_DEL)?, [Release]);
    Ok(())
}

#[test]
fn tokens_alone_leave_two_holders() -> Result<()> {
    let card = COUNTED.card()?;
    let finding = card.findings(Guarantee::Exclusion).next().context("違反がない")?;
    let detail = card.detail(finding);
    // 最後の行は、記録したときの引数を含む再現のコマンドなので、本文に載せる部分から除く。
    let shown = detail.split("  再現: ").next().unwrap_or_default();
    // 本文が、このファイルを端末の出力として取り込む。
    insta::with_settings!({ snapshot_path => "terminal" }, {
        insta::assert_snapshot!("finding", shown);
    });
    Ok(())
}
