//! 章が本に載せるものの一覧。

use std::rc::Rc;
use std::sync::Arc;

use chart::{Drawing, ReadError, Table, Timeline};
use snapshots::{Content, Entry, Kind, Provenance, is_cell_run};

/// 1 つの章のクレートが持つ、時系列と表と絵。
#[derive(Clone, Default)]
pub struct Chapter {
    /// クレートの名前。本のページの名前でもある
    pub name: &'static str,
    /// 時系列
    pub timelines: Vec<TimelineSource>,
    /// 表
    pub tables: Vec<TableSource>,
    /// 筋書きの図ではない絵
    pub drawings: Vec<DrawingSource>,
}

/// 名前のついた時系列。
#[derive(Clone)]
pub struct TimelineSource {
    /// 名前。`章::名前` の後ろの部分
    pub name: String,
    /// ページに示す出どころ
    pub provenance: Provenance,
    /// 時系列を作る関数
    pub make: Rc<dyn Fn() -> Result<Timeline, ChapterError>>,
}

impl TimelineSource {
    /// `make` が作る、名前 `name` の時系列。
    pub fn new(
        name: &str,
        provenance: Provenance,
        make: impl Fn() -> Result<Timeline, ChapterError> + 'static,
    ) -> TimelineSource {
        TimelineSource { name: name.to_owned(), provenance, make: Rc::new(make) }
    }

    /// 筋書きをモデルかエンジンで実行して `make` が描く、名前 `name` の時系列。
    pub fn model(name: &str, make: impl Fn() -> Timeline + 'static) -> TimelineSource {
        TimelineSource::new(name, Provenance::Model, move || Ok(make()))
    }
}

/// 名前のついた表。
#[derive(Clone)]
pub struct TableSource {
    /// 名前。`章::名前` の後ろの部分
    pub name: String,
    /// ページに示す出どころ
    pub provenance: Provenance,
    /// 筋書きを実行して表を作る関数
    pub make: Rc<dyn Fn() -> Result<Table, ChapterError>>,
}

impl TableSource {
    /// `make` が作る、名前 `name` の表。
    pub fn new(
        name: &str,
        provenance: Provenance,
        make: impl Fn() -> Result<Table, ChapterError> + 'static,
    ) -> TableSource {
        TableSource { name: name.to_owned(), provenance, make: Rc::new(make) }
    }
}

/// 名前のついた絵。
#[derive(Clone, Copy)]
pub struct DrawingSource {
    /// 名前。`章::名前` の後ろの部分
    pub name: &'static str,
    /// ページに示す出どころ
    pub provenance: Provenance,
    /// 調べた結果から絵を作る関数
    pub make: fn() -> Result<Drawing, ChapterError>,
}

/// 章の中身を作れなかった理由。
#[derive(Debug, thiserror::Error)]
pub enum ChapterError {
    /// 図のデータが描けるものになっていない
    #[error(transparent)]
    Chart(#[from] ReadError),
    /// モデルが選べない手がある
    #[error(transparent)]
    NotEnabled(#[from] model_check::NotEnabled),
    /// その名前の探索の記録がない
    #[error(
        "探索「{0}」の記録がない。\
         INSTA_UPDATE=always をつけて、テスト searches_are_pinned を動かす。"
    )]
    Unrecorded(String),
    /// その名前の図や表がない
    #[error("{name} という図や表はない。この章にあるのは、{} である。", .known.join("、"))]
    Unknown {
        /// 探した名前
        name: String,
        /// 章にある名前。表のセルごとの実行は、数が多いので除く
        known: Vec<String>,
    },
    /// 探したものが見つからない
    #[error("{0}が見つからない。調べる範囲か、対象のモデルを見直す。")]
    NotFound(String),
    /// 固定した記録を読めない
    #[error("{path} を読み戻せない。{remedy}")]
    Record {
        /// 記録の場所
        path: &'static str,
        /// 直し方
        remedy: &'static str,
    },
    /// 先に起きた失敗を、何度でも返せるように共有したもの
    #[error(transparent)]
    Shared(Arc<ChapterError>),
}

impl Chapter {
    /// 章の図と表の名前。実行しなくても分かる。
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let timelines = self.timelines.iter().map(|it| it.name.as_str());
        let tables = self.tables.iter().map(|it| it.name.as_str());
        timelines.chain(tables).chain(self.drawings.iter().map(|it| it.name))
    }

    /// 章のコードを実行し、`name` の図か表を作る。
    ///
    /// # Errors
    /// その名前のものがないとき。図や表を作れないとき。
    pub fn run(&self, name: &str) -> Result<(Entry, Content), ChapterError> {
        let entry = |kind, provenance| Entry { name: name.to_owned(), kind, provenance };
        if let Some(source) = self.timelines.iter().find(|it| it.name == name) {
            // 時間の進まない実行は、順序だけの図にして載せる。
            let timeline = (source.make)()?.without_idle_time();
            return Ok((entry(Kind::Timeline, source.provenance), Content::Timeline(timeline)));
        }
        if let Some(source) = self.tables.iter().find(|it| it.name == name) {
            let table = (source.make)()?;
            return Ok((entry(Kind::Table, source.provenance), Content::Table(table)));
        }
        let source = self.drawings.iter().find(|it| it.name == name);
        let source = source.ok_or_else(|| self.unknown(name))?;
        let drawing = (source.make)()?;
        Ok((entry(Kind::Drawing, source.provenance), Content::Drawing(drawing)))
    }

    /// `name` が章にないことを、章にある名前を添えて伝える。
    fn unknown(&self, name: &str) -> ChapterError {
        let known = self.names().filter(|it| !is_cell_run(it)).map(str::to_owned);
        ChapterError::Unknown { name: chart::harmless(name), known: known.collect() }
    }
}
