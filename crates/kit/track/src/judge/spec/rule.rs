//! サーバーの仕様の部品。ステップが進むごとに、1 つずつ増える。

use crate::api::protocol::Reply;

/// サーバーに求める規則。
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Rule {
    /// ロックは期限が来ると失効し、延長でき、取得のたびにトークンが増える
    Lease,
    /// ストアは、古いトークンを拒否する
    Fencing,
    /// ストアは、`REGISTER` のトークンを覚える
    Register,
    /// 延長と解放では、名前とトークンの両方を照合する
    Ownership,
    /// 応答したことは、再起動しても守る
    Durability,
    /// ストアは、`APPLY` の注文を 1 回だけ反映する
    Apply,
}

/// 応答が仕様に合っていなければ、どう合わないかを述べる文。
pub(crate) type Check = Result<(), String>;

/// `reason` なので、`reply` は `expected` でなければならない。
pub(crate) fn expect(reply: Reply, expected: Reply, reason: &str) -> Check {
    if reply == expected {
        return Ok(());
    }
    Err(format!("{reason}。応答は `{expected}` になるはずである。"))
}
