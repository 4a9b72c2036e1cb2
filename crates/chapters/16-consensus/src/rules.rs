//! クラスターの設定と、1 つずつ省ける規則。

use model_types::Time;

/// ノード数の上限。
pub(crate) const MAX_NODES: usize = 5;

/// Raft とリースの規則。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rule {
    /// 過半数の票で当選する
    MajorityVotes,
    /// 1 つのタームに、1 台にだけ投票する
    OneVote,
    /// 自分よりログの古い候補者には、投票しない
    UpToDate,
    /// 古いタームのリクエストを拒否する
    RefuseOld,
    /// 古いタームの応答を数えない
    IgnoreOld,
    /// 直前のエントリが一致するときだけ、続きを受け取る
    MatchPrevious,
    /// 過半数に複製してからコミットする
    MajorityCopies,
    /// ノードの数でコミットするのは、現在のタームのエントリだけにする
    OwnTerm,
    /// 再起動しても、投票を覚えている
    DurableVote,
    /// 再起動しても、ログを覚えている
    DurableLog,
    /// 新しいリーダーは、リースを初めから数え直す
    Recount,
}

/// すべてのノードに共通の設定。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub(crate) nodes: usize,
    pub(crate) lease: Time,
    pub(crate) removed: Option<Rule>,
}

impl Rules {
    /// `nodes` 台で、リース期間が `lease` のロックを提供する。
    /// 台数は 1 から 5 に、期間は 1 以上に丸める。
    #[must_use]
    pub fn new(nodes: usize, lease: Time) -> Rules {
        Rules { nodes: nodes.clamp(1, MAX_NODES), lease: lease.max(1), removed: None }
    }

    /// `rule` だけを省いた設定。
    #[must_use]
    pub fn without(self, rule: Rule) -> Rules {
        Rules { removed: Some(rule), ..self }
    }

    /// ノードの数。
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.nodes
    }

    /// `rule` を守る設定か。
    pub(crate) fn has(&self, rule: Rule) -> bool {
        self.removed != Some(rule)
    }

    /// `count` 台は過半数か。
    #[must_use]
    pub fn is_majority(&self, count: usize) -> bool {
        count > self.nodes / 2
    }
}
