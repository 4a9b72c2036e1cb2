//! 調べて分かったこと。性質ごとの破れ方か、状態と手のつながり。

use std::collections::BTreeMap;

/// 探索が終わった理由。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// すべて調べた
    Complete,
    /// 探していた性質が破れたので、止めた
    Stopped,
    /// 状態の数の上限に達した
    StateLimit,
}

/// [`check`](crate::check) の結果。途中で終わったときも、そこまでに見つけた反例を含む。
#[derive(Clone, Debug, PartialEq)]
pub struct Report<A> {
    /// 終わり方
    pub end: StopReason,
    /// 見た、違う状態の数。初めの状態も数える
    pub states: usize,
    /// 試した手の数
    pub steps: u64,
    /// 初めの状態から、調べたうちでいちばん遠い状態までの手数
    pub depth: usize,
    /// 破られた性質の番号と、それを破るいちばん短い手の列
    pub counterexamples: BTreeMap<usize, Vec<A>>,
    /// [`Model::progress`](crate::Model::progress) の処理ごとの、言葉と、それが済むいちばん短い手の列
    pub witnesses: Vec<(&'static str, Option<Vec<A>>)>,
}

impl<A> Report<A> {
    /// 番号 `property` の性質を破るまでの手の列。破られていなければ `None`。
    #[must_use]
    pub fn path(&self, property: usize) -> Option<&[A]> {
        self.counterexamples.get(&property).map(Vec::as_slice)
    }

    /// 調べたどの順序でも済まなかった処理。反例がないことが「守る」を意味するのは、
    /// これが `None` で、終わり方が [`StopReason::Complete`] のときだけである。
    #[must_use]
    pub fn stalled(&self) -> Option<&'static str> {
        if self.witnesses.is_empty() {
            return Some("何も進まない");
        }
        self.witnesses.iter().find(|(_, path)| path.is_none()).map(|(words, _)| *words)
    }
}

/// 状態から状態への 1 手。
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Edge<A> {
    /// 手の前の状態の番号
    pub from: usize,
    /// 手
    pub action: A,
    /// 手のあとの状態の番号
    pub to: usize,
}

/// 状態と手のつながり。小さなモデルを絵にするときに使う。
#[derive(Clone, Debug, PartialEq)]
pub struct Graph<S, A> {
    /// 終わり方。上限に達したなら、後ろのほうの状態からは、手を試していない
    pub end: StopReason,
    /// 見つけた順の状態
    pub states: Vec<S>,
    /// 手。状態を変えないものも含む
    pub edges: Vec<Edge<A>>,
}
