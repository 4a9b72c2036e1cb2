//! 探索して作る比較表と、そのセルの実行。

use chart::{Cell, Status, Table};
use model_check::{Narrate as _, UNLIMITED, check};
use pinning::{ChapterError, RunCell, RunTable};

use crate::batch::Batch;
use crate::design::{Design, Fault, ROWS};
use crate::outcome::{Judge, OVERLAP, Outcome};

/// 方式を行に、`faults` を列にして、最悪の結末を並べた表。
///
/// # Errors
/// 見つけた実行を図にできないとき。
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
    let worst = batch.search();
    Ok(match worst.outcome {
        Outcome::Fine => RunCell::text(Status::Safe.cell(Outcome::Fine.word())),
        outcome => {
            let run = batch.draw(&batch.title(&worst), &worst.actions)?;
            RunCell::run(outcome.is_harmful(), outcome.word(), run)
        }
    })
}

/// `designs` の方式ごとの、最悪の結末の陰に隠れる性質。
#[must_use]
pub fn properties(designs: &[(&str, Design)]) -> Table {
    let mut rows = Vec::new();
    for &(name, design) in designs {
        // 引き継ぎは A が落ちる実行で、二重取得と更新の消失は A が止まる実行で調べる。
        let crash = check(&Batch::new(design, Fault::Crash), &Judge, UNLIMITED, |_| false);
        let pause = check(&Batch::new(design, Fault::Pause), &Judge, UNLIMITED, |_| false);

        // そこへ至る実行があれば、そのことは起きる。
        let is_stuck = crash.path(Outcome::Stuck.property()).is_some();
        let overlaps = pause.path(OVERLAP).is_some();
        let is_lost = pause.path(Outcome::Lost.property()).is_some();
        let happens = |is_found| if is_found { "起きる" } else { "起きない" };
        let row = [
            Cell::new(name),
            Status::of(is_stuck).cell(if is_stuck { "できない" } else { "できる" }),
            // 二重取得はそれだけでは害でないので、起きても ✗ をつけない。
            Cell { status: (!overlaps).then_some(Status::Safe), ..Cell::new(happens(overlaps)) },
            Status::of(is_lost).cell(happens(is_lost)),
        ];
        rows.push(row.map(|cell| cell.to_string()));
    }
    let header = ["方式", "クラッシュ時の引き継ぎ", "停止時の二重取得", "停止時の更新の消失"];
    Table::of(header, rows)
}
