//! 対策と性質の組ごとの結果の表と、その反例の図。

use chart::{Cell, Status, Timeline};
use golden::{
    Chapter, ChapterError, DrawingSource, Provenance, RunCell, RunTable, Search, Searches,
    TimelineSource,
};
use model_check::Narrate as _;

use crate::model::{Design, Properties, Property, Shop};
use crate::picture;

/// 表の行。1 つの対策を表す。
#[derive(Clone, Copy)]
struct Row {
    design: Design,
    /// 探索の記録での名前
    key: &'static str,
    /// 行の見出し
    label: &'static str,
}

/// 表の列。1 つの性質と、それを調べる条件を表す。
struct Column {
    property: Property,
    /// 1 回の保持で書く回数
    writes: u8,
    /// 列の見出し
    heading: &'static str,
}

/// 反例を本文の図にもするセルの行。
const LEASE_ONLY: Row = Row { design: Design::Unfenced, key: "unfenced", label: "リース" };
/// そのセルの列。
const SHUT_OUT: Column =
    Column {
        property: Property::NeverGoBack, writes: 2, heading: "書き込み後の締め出し"
    };

const ROWS: [Row; 7] = [
    Row { design: Design::Plain, key: "plain", label: "期限なしのロック" },
    LEASE_ONLY,
    Row { design: Design::Watching, key: "watching", label: "期限の確認" },
    Row { design: Design::Fenced, key: "fenced", label: "フェンシング" },
    Row { design: Design::Registering, key: "registering", label: "フェンシング + 登録" },
    Row { design: Design::Sequenced, key: "sequenced", label: "登録 + シーケンス番号" },
    Row { design: Design::CompareAndSet, key: "compare-and-set", label: "compare-and-set" },
];

const COLUMNS: [Column; 4] = [
    Column { property: Property::OneBeliever, writes: 2, heading: "二重取得なし" },
    SHUT_OUT,
    Column {
        property: Property::NoLostUpdate, writes: 1, heading: "更新の消失なし(1 回書く)"
    },
    Column {
        property: Property::NoLostUpdate, writes: 2, heading: "更新の消失なし(2 回書く)"
    },
];

/// ページに書いた範囲のモデルと、その探索の名前。
fn named(Row { design, key, .. }: Row, writes: u8) -> (String, Shop) {
    // 名前は、探索の記録を引くキーになる。
    let shop = Shop { design, grants: 2, orders: 3, writes };
    let name = format!("{key} grants={} orders={} writes={writes}", shop.grants, shop.orders);
    (name, shop)
}

/// 表のために調べる、すべてのモデルとその名前。
pub fn shops() -> impl Iterator<Item = (String, Shop)> {
    // 表の列には、1 回の保持で 1 回書くものと、2 回書くものがある。
    ROWS.into_iter().flat_map(|row| [1, 2].map(|writes| named(row, writes)))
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
    header.extend(COLUMNS.map(|column| column.heading.to_owned()));
    let mut rows = Vec::new();
    for row in ROWS {
        let mut cells = vec![RunCell::text(row.label)];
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

/// 反例 `run` のある性質のセル。
/// 二重取得だけでは害にならないので、害の印は、図に害があるときだけつける。
fn broken(run: Timeline) -> RunCell {
    let status = run.impact().map(|_| Status::Harmful);
    RunCell::Run(Cell { status, ..Cell::new("破れる") }.to_string(), run)
}

/// 記録にある最短の反例の図。性質が守られていれば `None`。
fn counterexample(
    row: Row,
    Column { property, writes, heading }: Column,
) -> Result<Option<Timeline>, ChapterError> {
    let (name, shop) = named(row, writes);
    let records = golden::search_records!()?;
    let Some(actions) = records.get(&name)?.breaking(&shop, property as usize)? else {
        return Ok(None);
    };
    Ok(Some(shop.draw(&format!("{}: 「{heading}」が破れる", row.label), &actions)?))
}
