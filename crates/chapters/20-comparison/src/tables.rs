//! 探索して作る比較表と、そのセルの実行。

use chart::{Cell, Impact, Status, Table};
use model_check::Narrate as _;
use model_types::HarmKind;
use pinning::{ChapterError, NoCounterexample as _, RunCell, RunTable};

use crate::batch::Batch;
use crate::design::{Design, Fault, ROWS};
use crate::outcome::{OVERLAP, OVERWRITE, Outcome};

/// 方式を行に、`faults` を列にして、最悪の結末を並べた表。
///
/// # Errors
/// 探索できないとき、見つけた実行を図にできないとき。
pub fn outcomes(faults: [Fault; 4]) -> Result<RunTable, ChapterError> {
    let mut header = vec!["方式".to_owned()];
    header.extend(faults.map(|fault| fault.name().to_owned()));

    let mut rows = Vec::new();
    for (name, design) in ROWS {
        let mut row = vec![RunCell::text(name)];
        for fault in faults {
            row.push(cell(Batch::new(design, fault))?);
        }
        rows.push(row);
    }
    Ok(RunTable { header, rows })
}

/// 1 つの方式と 1 つの故障のセル。問題があれば、そこへ至る実行を添える。
fn cell(batch: Batch) -> Result<RunCell, ChapterError> {
    if !batch.fault.strikes(batch.design) {
        return Ok(RunCell::text("使わない"));
    }
    let worst = batch.search()?;
    if worst.actions.is_empty() {
        return Ok(RunCell::text(worst.report.cell(Outcome::Fine.word())));
    }
    let run = batch.draw(&batch.title(&worst), &worst.actions)?;
    // やり直しでも、拒否されたのが正しい書き込みなら害である。
    let is_harmful = worst.outcome.is_harmful() || run.impact() == Some(Impact::Harm);
    Ok(RunCell::run(is_harmful, worst.outcome.word(), run))
}

/// `designs` の方式ごとの、最悪の結末の陰に隠れる性質。
///
/// # Errors
/// 探索できないとき。
pub fn properties(designs: &[(&str, Design)]) -> Result<Table, ChapterError> {
    let mut rows = Vec::new();
    for &(name, design) in designs {
        // 引き継ぎは A が落ちる実行で、ほかは A が止まる実行で調べる。
        let crash = Batch::new(design, Fault::Crash).search()?.report;
        let pause = Batch::new(design, Fault::Pause).search()?.report;

        // そこへ至る実行があれば、そのことは起きる。
        let stuck = crash.path(Outcome::Stuck.property()).map(|_| Status::Harmful.cell("できない"));
        // 二重取得はそれだけでは害でないので、起きても ✗ をつけない。
        let overlap = pause.path(OVERLAP).map(|_| Cell::new("起きる"));
        let overwrite = pause.path(OVERWRITE).map(|_| Status::Harmful.cell("起きる"));
        let lost = pause.path(Outcome::Lost.property()).map(|_| Status::Harmful.cell("起きる"));
        // 止まった A を全員が待ち続ける方式でも事故は起きないが、✓ にはしない。
        let unbroken = match pause.path(Outcome::Stuck.property()) {
            Some(_) => Status::Harmful.cell("注文が終わらない").to_string(),
            None => pause.cell("起きない"),
        };
        rows.push([
            name.to_owned(),
            stuck.map_or(crash.cell("できる"), |cell| cell.to_string()),
            overlap.map_or(unbroken.clone(), |cell| cell.to_string()),
            overwrite.map_or(unbroken.clone(), |cell| cell.to_string()),
            lost.map_or(unbroken, |cell| cell.to_string()),
        ]);
    }
    let header = [
        "方式",
        "クラッシュ時の引き継ぎ",
        "二重取得",
        "古い持ち主の上書き",
        HarmKind::LostUpdate.word(),
    ];
    Ok(Table::of(header, rows))
}
