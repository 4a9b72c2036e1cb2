//! 対策と性質の組ごとの結果の表と、その反例の図。

use chart::{Cell, Status, Timeline};
use golden::{
    Chapter, ChapterError, DrawingSource, Provenance, RunCell, RunTable, Search, Searches,
    TimelineSource,
};
use model_check::Narrate as _;

use crate::model::{Design, Properties, Property, Shop};
use crate::picture;

/// 表の行。(対策, 記録での名前, 見出し)
type Row = (Design, &'static str, &'static str);
/// 表の列。(性質, 1 回の保持で書く回数, 見出し)
type Column = (Property, u8, &'static str);

/// 反例を本文の図にもするセルの、行と列。
const LEASE_ONLY: Row = (Design::Unfenced, "unfenced", "リース");
const SHUT_OUT: Column = (Property::NeverGoBack, 2, "書き込み後の締め出し");

const ROWS: [Row; 7] = [
    (Design::Plain, "plain", "期限なしのロック"),
    LEASE_ONLY,
    (Design::Watching, "watching", "期限の確認"),
    (Design::Fenced, "fenced", "フェンシング"),
    (Design::Registering, "registering", "フェンシング + 登録"),
    (Design::Sequenced, "sequenced", "登録 + シーケンス番号"),
    (Design::CompareAndSet, "compare-and-set", "compare-and-set"),
];

const COLUMNS: [Column; 4] = [
    (Property::OneBeliever, 2, "二重取得なし"),
    SHUT_OUT,
    (Property::NoLostUpdate, 1, "更新の消失なし(1 回書く)"),
    (Property::NoLostUpdate, 2, "更新の消失なし(2 回書く)"),
];

/// ページに書いた範囲のモデルと、その探索の名前。
fn named(design: Design, key: &str, writes: u8) -> (String, Shop) {
    let shop = Shop { design, grants: 2, orders: 3, writes };
    let name = format!("{key} grants={} orders={} writes={writes}", shop.grants, shop.orders);
    (name, shop)
}

/// 表のために調べる、すべてのモデルとその名前。
pub fn shops() -> impl Iterator<Item = (String, Shop)> {
    // 表の列には、1 回の保持で 1 回書くものと、2 回書くものがある。
    ROWS.into_iter().flat_map(|(design, key, _)| [1, 2].map(|writes| named(design, key, writes)))
}

/// モデルごとに、すべての状態を調べる探索。
#[must_use]
pub fn searches() -> Searches {
    let mut all = Searches::default();
    for (name, shop) in shops() {
        all.add(Search::new(name, shop, Properties).exhaustive());
    }
    all
}

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let provenance = Provenance::Search;
    let overtaken = TimelineSource::new("overtaken", provenance, || {
        let run = counterexample(LEASE_ONLY, SHUT_OUT)?;
        let run = run.ok_or_else(|| ChapterError::NotFound("締め出しの反例".to_owned()))?;
        let title = "A の書き込みを、A 自身の次の書き込みが追い越す".to_owned();
        Ok(Timeline { title, ..run })
    });
    let chapter = Chapter {
        name: "explore",
        timelines: vec![overtaken],
        drawings: vec![DrawingSource { name: "states", provenance, make: picture::drawing }],
        ..Chapter::default()
    };
    chapter.with_run_table("claims", provenance, claims)
}

/// 対策ごとに、どの性質を守るかの表。
fn claims() -> Result<RunTable, ChapterError> {
    let mut header = vec!["対策".to_owned()];
    header.extend(COLUMNS.map(|(_, _, heading)| heading.to_owned()));
    let mut rows = Vec::new();
    for row in ROWS {
        let (_, _, label) = row;
        let mut cells = vec![RunCell::text(label)];
        for column in COLUMNS {
            cells.push(counterexample(row, column)?.map_or_else(holds, broken));
        }
        rows.push(cells);
    }
    Ok(RunTable { header, rows })
}

/// 反例のない性質のセル。
fn holds() -> RunCell {
    RunCell::text(Status::Safe.cell("守る"))
}

/// 二重取得だけでは害にならないので、害の印は、図に害があるときだけつける。
fn broken(run: Timeline) -> RunCell {
    let status = run.impact().map(|_| Status::Harmful);
    RunCell::Run(Cell { status, ..Cell::new("破れる") }.to_string(), run)
}

/// 記録にある最短の反例の図。性質が守られていれば `None`。
fn counterexample(
    (design, key, label): Row,
    (property, writes, heading): Column,
) -> Result<Option<Timeline>, ChapterError> {
    let (name, shop) = named(design, key, writes);
    let records = golden::search_records!()?;
    let Some(actions) = records.get(&name)?.breaking(&shop, property as usize)? else {
        return Ok(None);
    };
    Ok(Some(shop.draw(&format!("{label}: 「{heading}」が破れる"), &actions)?))
}
