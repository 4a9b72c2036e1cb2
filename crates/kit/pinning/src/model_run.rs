//! 章に固有のモデルの、名前のついた実行。

use chart::Timeline;
use model_check::Narrate;
use snapshot_format::Provenance;

use crate::error::ChapterError;
use crate::figure::Figure;
use crate::search_records::SearchRecord;

/// モデルと手の列。図にするほかに、図の印をモニターと照合するテストにも使う。
pub struct ModelRun<M: Narrate> {
    /// 名前。`章::名前` の後ろの部分
    pub name: String,
    /// 手の列を実行するモデル
    pub model: M,
    title: String,
    source: Source<M::Action>,
}

/// 手の列の出どころ。
enum Source<A> {
    /// 書き手が決めた
    Written(Vec<A>),
    /// 探索が見つけた
    Found(SearchRecord),
}

impl<M: Narrate + 'static> ModelRun<M> {
    /// 書き手が手の列を決めた実行。
    pub fn written(name: &str, title: &str, model: M, actions: Vec<M::Action>) -> Self {
        let source = Source::Written(actions);
        ModelRun { name: name.to_owned(), title: title.to_owned(), model, source }
    }

    /// `record` にある最短の反例。反例がなければ `None`。
    pub fn found(name: &str, title: &str, model: M, record: &SearchRecord) -> Option<Self> {
        if !record.is_broken() {
            return None;
        }
        let source = Source::Found(record.clone());
        Some(ModelRun { name: name.to_owned(), title: title.to_owned(), model, source })
    }

    /// 初期状態から実行する手の列。
    ///
    /// # Errors
    /// 記録にある手を、今のモデルでは選べないとき。
    pub fn actions(&self) -> Result<Vec<M::Action>, ChapterError> {
        match &self.source {
            Source::Written(actions) => Ok(actions.clone()),
            Source::Found(record) => record.counterexample(&self.model),
        }
    }

    /// 実行して図にする。
    ///
    /// # Errors
    /// 選べない手があるとき。
    pub fn draw(&self) -> Result<Timeline, ChapterError> {
        Ok(self.model.draw(&self.title, &self.actions()?)?)
    }

    /// 実行して、本に載せる図にする。
    ///
    /// # Errors
    /// 選べない手があるとき。
    pub fn figure(&self) -> Result<Figure, ChapterError> {
        let provenance = match self.source {
            Source::Written(_) => Provenance::Model,
            Source::Found(_) => Provenance::Search,
        };
        Ok(Figure::timeline(&self.name, provenance, self.draw()?))
    }
}
