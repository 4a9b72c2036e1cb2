//! 本物のサーバーで試した結果の記録。`recorded/` の 1 つのファイルは、[`Outcome`] の配列である。

use std::collections::BTreeSet;

use chart::{Status, Table};
use golden::{Provenance, TableSource};
use serde::{Deserialize, Serialize};

/// 1 つの状況で、1 つの書き方を試した結果。
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// サーバーの名前とバージョン
    pub server: String,
    /// 表の行の見出し
    pub row: String,
    /// 表の列の見出し
    pub column: String,
    /// 害が起きたか
    pub is_harmful: bool,
    /// 起きたことを述べる、セルの言葉
    pub words: String,
}

/// `outcomes` を、行と列が初めて現れた順に並べた表。左上の見出しは `corner` になる。
#[must_use]
pub fn table(corner: &str, outcomes: &[Outcome]) -> Table {
    let columns = distinct(outcomes.iter().map(|it| &it.column));
    let cell = |row: &String, column: &String| {
        let found = outcomes.iter().find(|it| (&it.row, &it.column) == (row, column));
        let cell = found.map(|it| Status::of(it.is_harmful).cell(&it.words));
        cell.unwrap_or(Status::NotApplicable.cell("試していない")).to_string()
    };
    let rows = distinct(outcomes.iter().map(|it| &it.row)).into_iter().map(|row| {
        let cells: Vec<_> = columns.iter().map(|column| cell(&row, column)).collect();
        [vec![row], cells].concat()
    });
    Table { rows: rows.collect(), header: [vec![corner.to_owned()], columns.clone()].concat() }
}

/// 記録 `json` の、サーバーを列にした表。列の見出しには、バージョンも入る。
pub(crate) fn by_server(name: &str, corner: &'static str, json: &'static str) -> TableSource {
    by_server_saying(name, corner, json, "害なし")
}

/// 害のなかったセルを `safe` と書く [`by_server`]。先に並ぶ PostgreSQL と同じ害は、繰り返さない。
pub(crate) fn by_server_saying(
    name: &str,
    corner: &'static str,
    json: &'static str,
    safe: &'static str,
) -> TableSource {
    TableSource::new(name, Provenance::Recording, move || {
        let mut outcomes: Vec<Outcome> = golden::read("crates/chapters/recipes/recorded", json)?;
        let mut told = BTreeSet::new();
        for it in &mut outcomes {
            it.column.clone_from(&it.server);
            if !it.is_harmful {
                safe.clone_into(&mut it.words);
            } else if !told.insert((it.row.clone(), it.words.clone())) {
                "PostgreSQL と同じ".clone_into(&mut it.words);
            }
        }
        Ok(table(corner, &outcomes))
    })
}

fn distinct<'a>(names: impl Iterator<Item = &'a String>) -> Vec<String> {
    let mut all = Vec::new();
    for name in names {
        if !all.contains(name) {
            all.push(name.clone());
        }
    }
    all
}
