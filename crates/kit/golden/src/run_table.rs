//! セルから、その根拠になった実行の図へリンクする表。
//!
//! # 表を足す
//!
//! 結果を述べる表のセルは、`chart::Status::of(害があるか).cell(言葉).linked("章::名前")` で作る。
//! セルが指す時系列は、原稿に置かなくてよい。
//! 置かなければ、ビルドが表ごとに作るページ(Git の管理外の `book/runs/`)に、番号なしで載る。
//! セルごとに実行がある表は、`Chapter::with_run_table` に渡すと、図の登録とリンクが済む。

use std::sync::Arc;

use chart::{Cell, Status, Table, Timeline};
use serde::{Deserialize, Serialize};
use snapshots::{Provenance, is_cell_run};

use crate::chapter::{Chapter, ChapterError, TableSource, TimelineSource};

/// セルが実行の図を持てる表。[`Chapter::with_run_table`] で章に加える。
#[derive(Clone, Debug, Deserialize)]
pub struct RunTable {
    /// 見出しの行
    pub header: Vec<String>,
    /// 本体の行。最初のセルはその行の見出し
    pub rows: Vec<Vec<RunCell>>,
}

/// [`RunTable`] のセル。文字列は [`Cell`] の形で、リンクは含まない。
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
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

impl Chapter {
    /// `make` が作る表と、そのセルの実行を加える。
    ///
    /// 章に同じ実行の図があれば、セルはそこへリンクする。
    /// なければ `表_行_列` という名前で図を加える。
    /// 図の名前は表の中身で決まるので、`make` はここで一度実行する。失敗は、表を作るときに返す。
    #[must_use]
    pub fn with_run_table(
        mut self,
        name: &str,
        provenance: Provenance,
        make: impl FnOnce() -> Result<RunTable, ChapterError>,
    ) -> Chapter {
        // 結果は、表を求められるたびに複製して返す。エラーは複製できないので、`Arc` で共有する。
        let made = make().map_err(Arc::new);
        let linked = made.map(|table| self.link_table(table, name, provenance));
        let result = move || linked.clone().map_err(ChapterError::Shared);
        self.tables.push(TableSource::new(name, provenance, result));
        self
    }

    /// 実行のあるセルを、すべて図にリンクした表。`name` は、表の名前である。
    fn link_table(&mut self, table: RunTable, name: &str, provenance: Provenance) -> Table {
        // リンク先の候補。章にある図から始め、セルのために加えた図も足していく。
        let mut known: Vec<NamedRun> = self.timelines.iter().filter_map(NamedRun::of).collect();
        let mut rows = Vec::new();
        // 名前の番号は、見出しの行と見出しの列を 0 として数える。
        for (row, cells) in (1..).zip(table.rows) {
            let texts = cells.into_iter().enumerate().map(|(column, cell)| {
                self.link_cell(cell, format!("{name}_{row}_{column}"), provenance, &mut known)
            });
            rows.push(texts.collect());
        }
        Table { header: table.header, rows }
    }

    /// セルの文字列。実行があれば、その図にリンクする。図を加えるときは、`name` と名づける。
    fn link_cell(
        &mut self,
        cell: RunCell,
        name: String,
        provenance: Provenance,
        known: &mut Vec<NamedRun>,
    ) -> String {
        match cell {
            RunCell::Text(text) => text,
            RunCell::Run(text, run) => {
                let figure = self.find_or_add(NamedRun { name, run }, provenance, known);
                let key = format!("{}::{figure}", self.name);
                Cell::read(&text).linked(&key).to_string()
            }
        }
    }

    /// `new` と同じ実行の図の名前。`known` になければ、`new` を章と `known` に加える。
    fn find_or_add(
        &mut self,
        new: NamedRun,
        provenance: Provenance,
        known: &mut Vec<NamedRun>,
    ) -> String {
        if let Some(same) = known.iter().find(|it| it.shows(&new.run)) {
            return same.name.clone();
        }
        let NamedRun { name, run } = new.clone();
        self.timelines.push(TimelineSource::new(&name, provenance, move || Ok(run.clone())));
        known.push(new);
        name
    }
}

/// 名前のついた実行。
#[derive(Clone)]
struct NamedRun {
    name: String,
    run: Timeline,
}

impl NamedRun {
    /// 章にある図の実行。作れない図はリンク先にできないので、`None` にする。
    fn of(source: &TimelineSource) -> Option<NamedRun> {
        Some(NamedRun { name: source.name.clone(), run: (source.make)().ok()? })
    }

    /// この図を、`run` の図として使えるか。
    fn shows(&self, run: &Timeline) -> bool {
        // セルのために加えた図の題は、そのセルの行と列を述べているので、ほかのセルには使えない。
        let title_fits = !is_cell_run(&self.name) || self.run.title == run.title;
        title_fits && self.run.lanes == run.lanes && self.run.steps == run.steps
    }
}
