//! どの章にも出てくる小さな型。時刻、トークン、クライアントなどで、ロックの規則は含まない。

use std::fmt;

use serde::{Deserialize, Serialize};

/// モデルの中の時刻と時間。単位は秒。
pub type Time = u64;

/// フェンシングトークン。ロックサービスが取得のたびに発行する、前より大きい整数である。
///
/// 出典: Burrows 2006 の sequencer(lock generation number)。Kleppmann 2016 の fencing token。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token(pub u64);

impl Token {
    /// まだトークンがないこと。トークンを発行しないロックと、何も受け付けていない資源が使う。
    pub const NONE: Token = Token(0);
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// クライアント。ロックを使うプロセスで、第 I 部では名前だけで見分けられる。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Client {
    /// クライアント A
    A,
    /// クライアント B
    B,
    /// クライアント C
    C,
}

impl Client {
    /// 名前の順に並べた、すべてのクライアント。
    pub const ALL: [Client; 3] = [Client::A, Client::B, Client::C];
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

/// ロックの持ち主。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Holder {
    /// 持っているクライアント
    pub client: Client,
    /// そのとき配られたトークン
    pub token: Token,
}

/// クライアントの集合。探索の状態に入るので、1 バイトのビット集合にしてある。
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clients(u8);

impl Clients {
    /// 何も入っていないか。
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// 2 つ以上が入っているか。
    #[must_use]
    pub fn is_many(self) -> bool {
        self.0.count_ones() > 1
    }

    /// `client` を入れる。
    pub fn add(&mut self, client: Client) {
        self.0 |= 1 << client as u8;
    }

    /// `client` を除く。
    pub fn remove(&mut self, client: Client) {
        self.0 &= !(1 << client as u8);
    }

    /// `client` が入っているか。
    #[must_use]
    pub fn has(self, client: Client) -> bool {
        self.0 & (1 << client as u8) != 0
    }
}

impl FromIterator<Client> for Clients {
    fn from_iter<I: IntoIterator<Item = Client>>(clients: I) -> Clients {
        let mut all = Clients::default();
        for client in clients {
            all.add(client);
        }
        all
    }
}
