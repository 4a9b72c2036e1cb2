//! Redis の 1 ノード。ほかのノードとは通信しない。

use model_types::{Client, Time};

/// 再起動したノードの動作。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// キーを忘れ、すぐに応答し始める
    Forget,
    /// 応答の前にディスクへ書いておいたキーを読み戻す
    Fsync,
    /// キーを忘れ、TTL の間は取得を拒否する
    Wait,
}

/// ノードの状態。時間はどれも残りの秒数で持ち、このノードの時計が進むと減る。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// キーを書いたクライアントと、キーの TTL
    pub(crate) key: Option<(Client, Time)>,
    /// 再起動のあとの待機
    pub(crate) wait: Time,
}

impl Node {
    /// `SET キー 乱数 NX PX ttl`。キーがなく、待機中でもなければ成功する。
    pub(crate) fn set(&mut self, client: Client, ttl: Time) -> bool {
        if self.key.is_some() || self.wait > 0 {
            return false;
        }
        self.key = Some((client, ttl));
        true
    }

    /// 時計が進む。本当に時間がたったのか、時計が飛んだのかは、ノードには分からない。
    pub(crate) fn advance(&mut self, seconds: Time) {
        self.key = match self.key {
            Some((by, ttl)) if ttl > seconds => Some((by, ttl - seconds)),
            _ => None,
        };
        self.wait = self.wait.saturating_sub(seconds);
    }

    /// `recovery` に従って再起動する。`ttl` は、`Recovery::Wait` で待機する長さである。
    pub(crate) fn restart(&mut self, recovery: Recovery, ttl: Time) {
        match recovery {
            Recovery::Forget => self.key = None,
            Recovery::Fsync => {}
            Recovery::Wait => *self = Node { key: None, wait: ttl },
        }
    }

    /// いまあるキーを書いたクライアント。
    pub(crate) fn holder(self) -> Option<Client> {
        self.key.map(|(client, _)| client)
    }
}
