//! レプリカの書き込みの規則と、応答から値を選ぶ規則。

use crate::timestamp::Timestamp;

/// 値とタイムスタンプの組。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Versioned {
    /// 在庫の数
    pub stock: u32,
    /// 書いたクライアントがつけたタイムスタンプ
    pub timestamp: Timestamp,
}

/// 行を 1 つ持つレプリカ。ほかのレプリカの値は知らない。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    /// 受理したうちで、いちばん新しいもの
    pub stored: Versioned,
}

impl Replica {
    // ANCHOR: replica
    /// 届いた書き込みが、いまの値より古くなければ受理して `true` を返す。
    pub fn write(&mut self, arrived: Versioned) -> bool {
        if arrived.timestamp < self.stored.timestamp {
            return false;
        }
        self.stored = arrived;
        true
    }
    // ANCHOR_END: replica
}

/// 応答のうち、タイムスタンプが最大のもの。応答が 1 つもなければ `None`。
#[must_use]
pub fn newest(answers: &[Versioned]) -> Option<Versioned> {
    answers.iter().copied().max_by_key(|answer| answer.timestamp)
}
