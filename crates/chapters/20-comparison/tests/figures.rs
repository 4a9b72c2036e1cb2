//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use anyhow::Result;
use chart::Cell;
use comparison::{Batch, Design, Fault, Guard, ROWS, Service, tables};
use model_check::Narrate as _;
use pinning::{Figure, Provenance, RunCell, pin_figure};

#[test]
fn without_a_key_even_consensus_ships_twice() -> Result<()> {
    let batch = Batch::new(Design { has_key: false, ..Design::CONSENSUS }, Fault::Crash);
    let worst = batch.search()?;
    if worst.actions.is_empty() || !worst.outcome.is_harmful() {
        pin_figure!(Figure::unbroken("doubled", &worst.report));
        return Ok(());
    }
    let timeline = batch.draw(&batch.title(&worst), &worst.actions)?;
    pin_figure!(Figure::timeline("doubled", Provenance::Search, timeline));
    Ok(())
}

#[test]
fn only_designs_with_just_a_lock_come_to_harm() -> Result<()> {
    let faults = [Fault::Crash, Fault::Pause, Fault::Delay, Fault::Clock];
    let mut table = tables::outcomes(faults)?;
    table.header.push("増える運用".to_owned());
    // `outcomes` の行は、`ROWS` と同じ順に並ぶ。
    for (row, (_, design)) in table.rows.iter_mut().zip(ROWS) {
        row.push(RunCell::text(to_operate(design)));
    }
    pin_figure!(Figure::run_table("whole", Provenance::Search, table));
    Ok(())
}

/// 第 I 部の 4 つの方式。第 I 部のまとめも、この表を引く。
#[test]
fn fencing_stops_lost_updates_but_not_two_holders() -> Result<()> {
    let designs = [
        ("期限のないロック", Design::PLAIN),
        ("リース", Design::REDIS),
        ("リース + フェンシング", Design { guard: Guard::UnregisteredToken, ..Design::DATABASE }),
        ("リース + フェンシング + 登録", Design::DATABASE),
    ];
    pin_figure!(Figure::table("searched", Provenance::Search, tables::properties(&designs)?));
    Ok(())
}

#[test]
fn an_async_database_failover_harms_every_design() -> Result<()> {
    let faults =
        [Fault::Failover, Fault::SyncFailover, Fault::StockFailover, Fault::StockSyncFailover];
    let mut table = tables::outcomes(faults)?;
    // ロックのない方式のやり直しは、故障がなくても起きる。同じ図を増やさず、第 20 章の表の図を指す。
    let whole = tables::outcomes(Fault::BASIC)?;
    for cell in &mut table.rows[0] {
        link_if_same(cell, &whole.rows[0][1], "::whole_1_1");
    }
    pin_figure!(Figure::run_table("failovers", Provenance::Search, table));
    Ok(())
}

/// `design` を選ぶと、在庫のデータベースのほかに運用するもの。
fn to_operate(design: Design) -> &'static str {
    match design.service {
        Service::None | Service::Database => "なし",
        Service::Redis => "Redis",
        Service::Plain => "手動の解放",
        Service::Consensus => "etcd",
    }
}

/// `cell` の結果と実行が `other` と同じなら、実行を、`other` の図 `key` へのリンクに替える。
fn link_if_same(cell: &mut RunCell, other: &RunCell, key: &str) {
    if let (RunCell::Run(text, run), RunCell::Run(other_text, other_run)) = (&*cell, other)
        && (text, run) == (other_text, other_run)
    {
        *cell = RunCell::text(Cell::read(text).linked(key));
    }
}
