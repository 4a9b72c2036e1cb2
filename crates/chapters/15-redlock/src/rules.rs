//! Redlock の設定と、取得できたかの判定。

/// Redlock の設定。時間の単位は、そろっていれば何でもよい。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// 落ちているものも含めた、ノードの数
    pub nodes: usize,
    /// キーの TTL
    pub ttl: u64,
    /// 時計のドリフトに備えるマージン
    pub margin: u64,
}

impl Rules {
    /// 送信から `elapsed` が経過し、`granted` ノードで成功したときの有効時間。
    /// 取得に失敗したなら `None`。
    #[must_use]
    // ANCHOR: validity
    pub fn validity(&self, granted: usize, elapsed: u64) -> Option<u64> {
        if granted <= self.nodes / 2 {
            return None;
        }
        let left = self.ttl.checked_sub(elapsed)?.checked_sub(self.margin)?;
        (left > 0).then_some(left)
    }
    // ANCHOR_END: validity
}
