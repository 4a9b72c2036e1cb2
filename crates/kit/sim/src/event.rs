//! モデルがモニターに知らせる出来事。モニターはこれを順に受け取るだけで、モデルの中は見ない。

use crate::types::{Client, Clients, Token, Value};

/// 出来事と、出来事だけからは分からないこと。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ObservedEvent {
    /// 起きたこと。時刻が進んだだけなら `None`
    pub event: Option<Event>,
    /// 何回目に成功した取得に関わるか。どの取得にも関わらなければ 0
    pub grant: u64,
    /// 届いた書き込みのもとになった値。読まずに書いたなら `None`、空の資源を読んだなら `Some(None)`
    pub base: Option<Option<Value>>,
    /// 起きたあとで、持っているつもりで、自分の時計でも期限を過ぎていないクライアント
    pub valid: Clients,
}

/// 起きたこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum Event {
    /// 取得が成功した
    Acquired { client: Client, token: Token },
    /// クライアントが資源の値を読んだ。資源が空なら、値は `None`
    Read { client: Client, value: Option<Value> },
    /// 資源が書き込みを受理した
    Accepted { value: Value, token: Token },
    /// 資源が、トークンを理由に拒否した。状態は変わらない
    Rejected { asked: Asked, token: Token, reason: Refusal },
}

/// 資源へのリクエスト。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Asked {
    /// 値を書く
    Write(Value),
    /// 値を読む
    Read(Client),
    /// トークンを登録する
    Register(Client),
}

impl Asked {
    /// リクエストを送ったクライアント。
    #[must_use]
    pub fn client(self) -> Client {
        match self {
            Asked::Write(value) => value.by,
            Asked::Read(client) | Asked::Register(client) => client,
        }
    }
}

/// 資源が拒否した理由。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum Refusal {
    /// トークンが、それまでの最大より小さい
    Older { max: Token },
    /// トークンが、求めたものと等しくない
    Unequal { wanted: Token },
}
