//! 表のセルより悪い結末がないことと、表から読み取って本文に書いたこと。

use std::collections::{BTreeSet, HashSet};
use std::mem::discriminant;

use anyhow::{Context as _, Result, bail};
use chart::Cell;
use comparison::{Action, Batch, Design, Fault, Guard, ORDERS, Outcome, ROWS, Service, State};
use model_check::{Model as _, graph};
use snapshot_format::{Content, Pinned};

/// `figures.rs` が固定した図と表。
fn pinned() -> Result<Vec<Pinned>> {
    Ok(Pinned::all(env!("CARGO_MANIFEST_DIR").as_ref())?)
}

/// ページに載る表から読み戻したセル。
fn printed() -> Result<Vec<(Batch, Outcome)>> {
    let all = pinned()?;
    let mut cells = Vec::new();
    for (name, faults) in [("whole", Fault::BASIC), ("failovers", Fault::FAILOVERS)] {
        let found = all.iter().find(|it| it.entry.name == name).context("表がない")?;
        let Content::Table(table) = found.content()? else { bail!("{name} は表でない") };
        for ((_, design), row) in ROWS.into_iter().zip(table.rows) {
            // 行の先頭のセルは、方式の名前である。
            for (fault, text) in faults.into_iter().zip(&row[1..]) {
                if text == "使わない" {
                    continue;
                }
                let outcome =
                    Outcome::ALL.into_iter().find(|it| it.word() == Cell::read(text).words);
                cells.push((Batch::new(design, fault), outcome.context("結末のないセル")?));
            }
        }
    }
    Ok(cells)
}

/// `state` で選べる手。
fn actions(batch: Batch, state: State) -> Vec<Action> {
    let mut actions = Vec::new();
    batch.actions(&state, &mut actions);
    actions
}

/// 初期状態から行けるすべての状態。`can_fail` でなければ、故障は起こさない。
fn reachable(batch: Batch, can_fail: bool) -> Result<Vec<State>> {
    // 状態が尽きることを、上限のある探索で先に確かめる。
    let all = graph(&batch, batch.search()?.report.states);
    let listed: usize = all.states.iter().map(|state| actions(batch, *state).len()).sum();
    assert_eq!(all.edges.len(), listed, "{batch:?}: 選べるのに、実行できない手がある");

    // 手は初期状態に近い順に並ぶので、先頭から一度たどれば足りる。
    let mut reached = BTreeSet::from([0]);
    for edge in &all.edges {
        if reached.contains(&edge.from) && (can_fail || edge.action != Action::Fail) {
            reached.insert(edge.to);
        }
    }
    Ok(reached.into_iter().map(|number| all.states[number]).collect())
}

/// 在庫と倉庫に残りうる、いちばん悪い害。表を作ったモニターも出来事も使わずに決める。
/// `can_fail` でなければ、故障の起きない実行だけを調べる。
fn damage(batch: Batch, can_fail: bool) -> Result<Option<Outcome>> {
    Ok(reachable(batch, can_fail)?.into_iter().filter_map(damage_in).max())
}

/// 1 つの状態で、在庫と倉庫に残っている害。
fn damage_in(State { database, shipments, .. }: State) -> Option<Outcome> {
    // 処理済みの注文の分を足し戻すと、初めの在庫に戻るはずである。
    let mut restored = database.stock;
    for (order, size) in ORDERS.into_iter().enumerate() {
        if database.processed[order] {
            assert!(shipments[order] > 0, "出荷せずに処理済みにした");
            restored += size;
        }
    }
    match restored - comparison::STOCK {
        1.. => Some(Outcome::Lost),
        ..0 => Some(Outcome::Overdrawn),
        0 if shipments.iter().any(|times| *times > 1) => Some(Outcome::Doubled),
        0 => None,
    }
}

#[test]
fn a_cell_prints_the_worst_damage_to_stock_and_warehouse() -> Result<()> {
    for (batch, outcome) in printed()? {
        // 二重出荷より軽い結末は、`damage` の調べる害を残さない。
        let expected = if outcome >= Outcome::Doubled { Some(outcome) } else { None };
        assert_eq!(damage(batch, true)?, expected, "{batch:?}");
    }
    Ok(())
}

/// 表は注文 2 件で調べている。在庫の数が合うセルは、3 件に増やしても結末が変わらない。
#[test]
fn a_third_order_breaks_the_stock_in_no_other_cell() -> Result<()> {
    for (batch, outcome) in printed()?.into_iter().filter(|(_, it)| *it < Outcome::Overdrawn) {
        assert_eq!(Batch { orders: 3, ..batch }.search()?.outcome, outcome, "{batch:?}");
    }
    Ok(())
}

/// 故障が起きないせいで害が出ないセルはない。クラッシュは、書き込みのあとにも起きる。
#[test]
fn every_fault_strikes_at_every_step_of_the_job() -> Result<()> {
    // 更新が消えるセルには、すでに最悪の害が出ているので、調べない。
    for (batch, _) in printed()?.into_iter().filter(|(_, it)| *it != Outcome::Lost) {
        // 故障を選べる状態を集め、そこでの A(`workers[0]`)の段階が何種類あるかを数える。
        let states = reachable(batch, true)?.into_iter();
        let failing = states.filter(|it| actions(batch, *it).contains(&Action::Fail));
        let phases: HashSet<_> = failing.map(|it| discriminant(&it.workers[0].phase)).collect();
        // `Phase` は 5 種類ある。遅延は書き込みの直前にしか起きない。
        // ロックがなければ、取得と解放の段階がない。
        let expected = match (batch.fault, batch.design.service) {
            (Fault::Delay, _) => 1,
            (_, Service::None) => 3,
            _ => 5,
        };
        assert_eq!(phases.len(), expected, "{batch:?}");
    }
    Ok(())
}

#[test]
fn without_a_fault_no_design_does_damage() -> Result<()> {
    for (name, design) in ROWS {
        // 故障は起こさないので、`Fault` はどれを渡してもよい。
        assert_eq!(damage(Batch::new(design, Fault::Crash), false)?, None, "{name}");
    }
    Ok(())
}

/// 本文は、どちらも省けないと述べる。ロックがなければ、二重出荷は故障がなくても起きる。
#[test]
fn every_guarded_design_needs_both_its_key_and_its_guard() -> Result<()> {
    for (name, design) in ROWS.into_iter().filter(|(_, it)| it.guard != Guard::Unguarded) {
        // べき等キーを省くと、二重出荷が起きる。
        let keyless = Batch::new(Design { has_key: false, ..design }, Fault::Crash);
        let needs_a_fault = design.service != Service::None;
        assert_eq!(damage(keyless, needs_a_fault)?, Some(Outcome::Doubled), "{name}");

        // 書き込みの検査を省くと、更新が消える。
        let unguarded = Batch::new(Design { guard: Guard::Unguarded, ..design }, Fault::Pause);
        assert_eq!(damage(unguarded, true)?, Some(Outcome::Lost), "{name}");
    }
    Ok(())
}

/// 本文は、Redis の分断を表に載せず、フェイルオーバーと同じ結末になると述べる。
#[test]
fn a_partition_of_redis_ends_like_its_failover() -> Result<()> {
    for (batch, outcome) in printed()?.into_iter().filter(|(it, _)| it.fault == Fault::Failover) {
        assert_eq!(Batch { fault: Fault::Partition, ..batch }.search()?.outcome, outcome);
    }
    Ok(())
}

#[test]
fn a_batch_in_which_nobody_writes_is_not_fine() -> Result<()> {
    let worst = Batch { orders: 0, ..Batch::new(Design::CONSENSUS, Fault::Pause) }.search()?;
    assert_eq!((worst.outcome, worst.report.stalled()), (Outcome::Stuck, Some("A が書けない")));
    Ok(())
}

#[test]
fn no_two_figures_share_a_title_or_a_run() -> Result<()> {
    let mut titles = HashSet::new();
    let mut runs = Vec::new();
    for figure in pinned()? {
        let Content::Timeline(run) = figure.content()? else { continue };
        let is_new = titles.insert(run.title.clone());
        assert!(is_new, "題が重なる: {}", run.title);
        assert!(!runs.contains(&run.steps), "同じ実行の図がある: {}", run.title);
        runs.push(run.steps);
    }
    Ok(())
}
