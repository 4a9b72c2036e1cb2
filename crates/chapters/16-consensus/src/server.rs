//! 第 2 章のロックを動かす、1 台のサーバー。時間の単位は秒である。

use lease::lock::Lock;
use model_types::{Client, Time, Token};
use track::{Disk, Name, Reply, Request};

/// ロックと、図に描くための貸し出しの記録。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Server {
    lock: Lock,
    /// 最後に貸した相手と、期限
    lent: Option<(Client, Time)>,
}

impl Server {
    pub(crate) fn new(lease: Time) -> Server {
        Server { lock: Lock::new(lease, Disk::default()), lent: None }
    }

    /// 取得できれば、トークンと期限を返す。
    pub(crate) fn acquire(&mut self, now: Time, client: Client) -> Option<(Token, Time)> {
        let request = Request::Acquire { name: Name::new(&client.to_string()) };
        let Reply::Granted { token, left } = self.lock.handle(now, request) else { return None };
        self.lent = Some((client, now + left));
        Some((Token(token), now + left))
    }

    /// 時刻 `now` に、このサーバーから見た持ち主。貸していないか、期限に達していれば `None`。
    pub(crate) fn holder(&self, now: Time) -> Option<Client> {
        let (holder, expiry) = self.lent?;
        (now < expiry).then_some(holder)
    }
}
