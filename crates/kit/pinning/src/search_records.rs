//! 探索の記録の形式。どの章でも `explored/searches.json` に、1 つの探索を 1 行で書く。

use std::collections::BTreeMap;

use model_check::Narrate;
use serde::{Deserialize, Serialize};

use crate::bounded::NoCounterexample;
use crate::error::ChapterError;

/// 1 つの章の、すべての探索の記録。
/// 章のコードからは [`search_records!`](crate::search_records) で読む。
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
pub struct SearchRecords(pub(crate) Vec<SearchRecord>);

impl SearchRecords {
    /// `Search::new` に渡した名前で引く。
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&SearchRecord> {
        self.0.iter().find(|record| record.name == name)
    }
}

/// 1 つの探索の結果。Rust の型やフィールドの名前を含まないので、それらを変えても古くならない。
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchRecord {
    /// 設定と範囲を書いた、章の中で一意な名前
    pub name: String,
    /// 探索を終えるまでに見た、異なる状態の数
    pub states: usize,
    /// 性質の番号と、それを破る最短の手の列([`Narrate::key`])。守られた性質は載らない
    pub counterexamples: BTreeMap<usize, Vec<String>>,
    /// 反例がないときの、処理ごとの、それが済む最短の手の列
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) witnesses: Vec<Vec<String>>,
    /// 反例がないときの、どの順序でも済まなかった処理
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) stalled: Option<String>,
    /// 大きい探索にだけある
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) basis: Option<Assumptions>,
}

/// 大きい探索を記録したときの前提。今の前提と違えば、その記録は古い。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Assumptions {
    /// 「守る」という結果を含む探索にだけある
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) smaller: Vec<Summary>,
}

/// 範囲を狭めたモデルの探索の結果。モデルの規則が変わると、たいていはどれかの数が変わる。
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Summary {
    /// 異なる状態の数
    pub(crate) states: usize,
    /// 調べた遷移の数
    pub(crate) transitions: u64,
    /// 性質の番号と、それを破る最短の手数
    pub(crate) shortest: BTreeMap<usize, usize>,
}

impl NoCounterexample for SearchRecord {
    fn states(&self) -> usize {
        self.states
    }

    fn doubt(&self) -> Option<&str> {
        self.stalled.as_deref()
    }
}

impl SearchRecord {
    /// 性質が破られたか。破られていなくても、安全かどうかは [`NoCounterexample`] で述べる。
    #[must_use]
    pub fn is_broken(&self) -> bool {
        !self.counterexamples.is_empty()
    }

    /// 最短の反例を、`model` の手の列に戻す。
    ///
    /// # Errors
    /// 反例がないとき。今の `model` では選べない手があるとき。
    pub fn counterexample<M: Narrate>(&self, model: &M) -> Result<Vec<M::Action>, ChapterError> {
        let missing = || ChapterError::NotFound(format!("探索「{}」の反例", self.name));
        // 同じ手数なら、性質の番号が小さいほうを選ぶ。
        let shortest = self.counterexamples.values().min_by_key(|keys| keys.len());
        let keys = shortest.ok_or_else(missing)?;
        Ok(model.decode(keys)?)
    }
}

/// このマクロを呼んだ章の `explored/searches.json` を読む。
/// 値は `Result<SearchRecords, ChapterError>` である。
///
/// ファイルはビルドのときに埋め込むので、新しい章では、中身が `[]` のファイルを先に作っておく。
#[macro_export]
macro_rules! search_records {
    () => {
        $crate::read::<$crate::SearchRecords>(
            concat!(env!("CARGO_PKG_NAME"), " の explored/searches.json"),
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/explored/searches.json")),
        )
    };
}
