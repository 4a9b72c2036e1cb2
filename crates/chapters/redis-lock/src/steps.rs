//! 本文で直していくロックの、ステップごとの成績表と、それを並べた表。

use golden::{ChapterError, RunCell, RunTable};
use report_card::Scenario::{self, *};

use crate::Recorded;
use crate::recorded::recorded;

/// ステップ 1 から 6 の成績表。すべての筋書きを動かしたのは、最後のものだけである。
pub const STEPS: [Recorded; 6] = [
    recorded!("step-1", "ステップ 1"),
    recorded!("step-2", "ステップ 2"),
    recorded!("step-3", "ステップ 3"),
    recorded!("step-4", "ステップ 4"),
    recorded!("step-5", "ステップ 5"),
    recorded!("step-6", "ステップ 6"),
];

/// ステップ 6 のロックを、書き込みを毎回ディスクに同期する Redis で試した成績表。
pub const DURABLE: Recorded = recorded!("step-6-durable", "永続化あり");

/// ステップ 1 のロックが通らない筋書き。
const FAILING: [Scenario; 5] = [SweepAcquire, ZombieRelease, ZombieRenew, SweepRelease, SweepRenew];

/// ステップ 1 の成績表の抜粋。
pub(crate) fn first() -> Result<RunTable, ChapterError> {
    described([Contend, Crash].into_iter().chain(FAILING), &[("判定", STEPS[0])])
}

/// ロックを直していく間の、判定の移り変わり。
pub(crate) fn mending() -> Result<RunTable, ChapterError> {
    let columns: Vec<_> =
        ["1 SETNX", "2 SET NX PX", "3 GET で確認", "4 Lua"].into_iter().zip(STEPS).collect();
    table(FAILING, &columns)
}

/// フェンシングの前と後。
pub(crate) fn writes() -> Result<RunTable, ChapterError> {
    table(
        [StaleWrite, StaleWriteEarly, Tokens],
        &[("ステップ 5", STEPS[4]), ("ステップ 6", STEPS[5])],
    )
}

/// コードでは直らない判定。
pub(crate) fn server() -> Result<RunTable, ChapterError> {
    let scenarios = [ToldPause, Restart, RestartToken, Failover, FailoverToken];
    table(scenarios, &[("永続化なし", STEPS[5]), ("永続化あり", DURABLE)])
}

/// 筋書きを行に、成績表を列に並べる。
fn table(
    scenarios: impl IntoIterator<Item = Scenario>,
    columns: &[(&str, Recorded)],
) -> Result<RunTable, ChapterError> {
    let header = ["筋書き"].into_iter().chain(columns.iter().map(|(head, _)| *head));
    let row = |scenario: Scenario| {
        let cells = columns.iter().map(|(_, card)| card.cell(scenario));
        [Ok(RunCell::text(scenario.name()))].into_iter().chain(cells).collect()
    };
    let rows = scenarios.into_iter().map(row).collect::<Result<_, _>>()?;
    Ok(RunTable { header: header.map(str::to_owned).collect(), rows })
}

/// [`table`] に、筋書きの説明の列を足す。
fn described(
    scenarios: impl Iterator<Item = Scenario> + Clone,
    columns: &[(&str, Recorded)],
) -> Result<RunTable, ChapterError> {
    let mut table = table(scenarios.clone(), columns)?;
    table.header.insert(1, "すること".to_owned());
    for (row, scenario) in table.rows.iter_mut().zip(scenarios) {
        row.insert(1, RunCell::text(scenario.title()));
    }
    Ok(table)
}
