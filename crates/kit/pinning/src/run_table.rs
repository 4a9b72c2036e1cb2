//! セルから、その根拠になった実行の図へリンクする表。
//!
//! # 表を足す
//!
//! 結果のセルを [`Judged::cell`](crate::Judged::cell) で作り、[`Figure::run_table`] に渡して固定する。
//! セルの実行は、ビルドが表ごとに作るページ(Git の管理外の `book/runs/`)に、番号なしで載る。
//! 同じ実行の図が章にあれば、セルはそちらへリンクする。

use chart::{Cell, Status, Table, Timeline};
use snapshot_format::Provenance;

use crate::figure::Figure;

/// セルが実行の図を持てる表。
#[derive(Clone, Debug)]
pub struct RunTable {
    /// 見出しの行
    pub header: Vec<String>,
    /// 本体の行。最初のセルはその行の見出し
    pub rows: Vec<Vec<RunCell>>,
}

/// [`RunTable`] のセル。文字列は [`Cell`] の形で、リンクは含まない。
#[derive(Clone, Debug)]
pub enum RunCell {
    /// 見出しや、1 回の実行では示せない結果
    Text(String),
    /// 1 回の実行の結果と、その図
    Run(String, Timeline),
}

impl RunCell {
    /// 図のないセル。
    pub fn text(cell: impl ToString) -> RunCell {
        RunCell::Text(cell.to_string())
    }

    /// 実行 `run` の結果を `words` で述べるセル。
    #[must_use]
    pub fn run(is_harmful: bool, words: &str, run: Timeline) -> RunCell {
        RunCell::Run(Status::of(is_harmful).cell(words).to_string(), run)
    }
}

impl Figure {
    /// 表と、そのセルの実行。実行には、`表_行_列` という名前をつける。
    pub fn run_table(name: &str, provenance: Provenance, table: RunTable) -> Figure {
        let mut runs = Vec::new();
        let mut rows = Vec::new();
        // 名前の番号は、見出しの行と見出しの列を 0 として数える。
        for (row, cells) in (1..).zip(table.rows) {
            let linked = |(column, cell)| link(cell, format!("{name}_{row}_{column}"), &mut runs);
            rows.push(cells.into_iter().enumerate().map(linked).collect());
        }
        Figure::table(name, provenance, Table { header: table.header, rows }).with_runs(runs)
    }
}

/// 実行にリンクした、セルの文字列。その実行が `runs` になければ、`name` と名づけて加える。
fn link(cell: RunCell, name: String, runs: &mut Vec<(String, Timeline)>) -> String {
    let (text, run) = match cell {
        RunCell::Text(text) => return text,
        RunCell::Run(text, run) => (text, run),
    };
    let linked = |name: &str| Cell::read(&text).linked(&format!("::{name}")).to_string();
    if let Some((same, _)) = runs.iter().find(|(_, known)| *known == run) {
        return linked(same);
    }
    let text = linked(&name);
    runs.push((name, run));
    text
}
