//! 比較表と、そのセルの実行。

use chart::{Status, Table, Timeline};
use golden::Provenance::Search;
use golden::{
    Chapter, ChapterError, RunCell, RunTable, SearchRecords, TableSource, TimelineSource,
};
use model_check::Narrate as _;

use crate::batch::Batch;
use crate::design::{Design, Fault, ROWS, Service};
use crate::explored::Worst;
use crate::outcome::{OVERLAP, Outcome};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    // べき等キーを省くと、合意とトークンがあっても二重出荷が起きる。表にないので、その場で探す。
    let keyless = Batch::new(Design { has_key: false, ..Design::CONSENSUS }, Fault::Crash);
    let timelines =
        vec![TimelineSource::new("doubled", Search, move || draw(keyless, &keyless.search()))];
    let tables = vec![TableSource::new("searched", Search, four_ways)];
    let chapter = Chapter { name: "comparison", timelines, tables, ..Chapter::default() };
    chapter
        .with_run_table("whole", Search, whole)
        .with_run_table("failovers", Search, || outcomes(Fault::FAILOVERS))
}

/// 最悪の実行 `worst` の図。
fn draw(batch: Batch, worst: &Worst) -> Result<Timeline, ChapterError> {
    Ok(batch.draw(&batch.title(worst), &worst.actions)?)
}

/// 基本の故障ごとの結末に、増える運用の列を足した表。
fn whole() -> Result<RunTable, ChapterError> {
    let mut table = outcomes(Fault::BASIC)?;
    table.header.push("増える運用".to_owned());
    // `outcomes` の行は、`ROWS` と同じ順に並ぶ。
    for (row, (_, design)) in table.rows.iter_mut().zip(ROWS) {
        row.push(RunCell::text(to_operate(design)));
    }
    Ok(table)
}

/// 方式を行に、`faults` を列にして、最悪の結末を並べた表。
fn outcomes(faults: [Fault; 4]) -> Result<RunTable, ChapterError> {
    let records = golden::search_records!()?;
    let mut header = vec!["方式".to_owned()];
    header.extend(faults.map(|fault| fault.name().to_owned()));

    let mut rows = Vec::new();
    for (name, design) in ROWS {
        let mut row = vec![RunCell::text(name)];
        for fault in faults {
            row.push(cell(Batch::new(design, fault), &records)?);
        }
        rows.push(row);
    }
    Ok(RunTable { header, rows })
}

/// 1 つの方式と 1 つの故障のセル。問題があれば、そこへ至る実行を添える。
fn cell(batch: Batch, records: &SearchRecords) -> Result<RunCell, ChapterError> {
    if !batch.fault.strikes(batch.design) {
        return Ok(RunCell::text("使わない"));
    }
    let worst = batch.recorded(records)?;
    Ok(match worst.outcome {
        Outcome::Fine => RunCell::text(Status::Safe.cell(Outcome::Fine.word())),
        outcome => RunCell::run(outcome.is_harmful(), outcome.word(), draw(batch, &worst)?),
    })
}

/// `design` を選ぶと、在庫のデータベースのほかに運用するもの。
fn to_operate(design: Design) -> &'static str {
    match design.service {
        Service::None | Service::Database => "なし",
        Service::Redis => "Redis",
        Service::Plain => "手動の解放",
        Service::Consensus => "etcd など",
    }
}

/// 第 I 部の 4 つの方式の、最悪の結末の陰に隠れる性質。フェンシングトークンの章が引く。
fn four_ways() -> Result<Table, ChapterError> {
    let records = golden::search_records!()?;
    let mut rows = Vec::new();
    for (name, design) in [
        ("期限のないロック", Design::PLAIN),
        ("リース", Design::REDIS),
        ("リースとフェンシング", Design::DATABASE),
        ("合意とフェンシング", Design::CONSENSUS),
    ] {
        // 引き継ぎは A が落ちる実行で、二重取得と更新の消失は A が止まる実行で調べる。
        let crash = Batch::new(design, Fault::Crash).record(&records)?;
        let pause = Batch::new(design, Fault::Pause).record(&records)?;

        // 最短の実行が記録にあれば、そのことは起きる。
        let is_stuck = crash.shortest(Outcome::Stuck.property()).is_some();
        let happens = |is_found| if is_found { "起きる" } else { "起きない" };
        let row = [
            name,
            if is_stuck { "できない" } else { "できる" },
            happens(pause.shortest(OVERLAP).is_some()),
            happens(pause.shortest(Outcome::Lost.property()).is_some()),
        ];
        rows.push(row.map(str::to_owned));
    }
    Ok(Table::of(["方式", "引き継ぎ", "二重取得", "更新の消失"], rows))
}
