//! 本文で直していくロックの成績表と、それを並べた表。

use golden::{ChapterError, RunCell, RunTable};

use report_card::Scenario::{Hold, Release, Try};

use crate::Recorded;
use crate::recorded::recorded;

/// ステップ 10 のひな型に、トークンだけを足したスクリプト。
pub const COUNTED: Recorded = recorded!("counted", "トークンだけ");
/// ステップ 10 の解答。
pub const SOLUTION: Recorded = recorded!("step-10", "解答");
/// ステップ 10 の解答を、Redis が記録を失う故障にかけたもの。
pub const LOSING_DATA: Recorded = recorded!("step-10-lose-data", "解答");
/// ステップ 9 を終えたロックサーバー。
pub const OWN_SERVER: Recorded = recorded!("step-9", "ステップ 9 のサーバー");
/// 取得を 2 つのコマンドで行う、Python のロック。
pub const SETNX: Recorded = recorded!("step-setnx", "SETNX と PEXPIRE");
/// 解放を 2 つのコマンドで行う、Python のロック。
pub const GET_DEL: Recorded = recorded!("step-get-del", "GET と DEL");

/// 読者のロックの、保証ごとの判定。解答で試せた保証だけを並べる。
pub(crate) fn mending() -> Result<RunTable, ChapterError> {
    let columns = [COUNTED, SOLUTION, OWN_SERVER];
    let mut rows = Vec::new();
    for &guarantee in SOLUTION.card()?.exercised.keys() {
        let mut row = vec![RunCell::text(guarantee.title())];
        for card in columns {
            row.push(card.guarantee_cell(guarantee)?);
        }
        rows.push(row);
    }
    Ok(RunTable { header: header("保証", &columns), rows })
}

/// コマンドの合間のあるロックの、筋書きごとの判定。
pub(crate) fn gaps() -> Result<RunTable, ChapterError> {
    let columns = [SETNX, GET_DEL];
    let moments = [("取得したあと", Hold), ("取得の途中", Try), ("解放の途中", Release)];
    let mut rows = Vec::new();
    for (name, scenario) in moments {
        let mut row = vec![RunCell::text(name)];
        for card in columns {
            row.push(card.cell(scenario)?);
        }
        rows.push(row);
    }
    Ok(RunTable { header: header("故障を起こす時点", &columns), rows })
}

fn header(first: &str, columns: &[Recorded]) -> Vec<String> {
    [first].into_iter().chain(columns.iter().map(|card| card.label)).map(str::to_owned).collect()
}
