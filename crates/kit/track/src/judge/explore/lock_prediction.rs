//! ロックサーバーの応答の予想。リクエストをまとめて送るためだけに使い、合否には使わない。
//!
//! 仕様の許す応答はいくつもあるが、そのうちのよくある 1 つを選ぶ。外れても、遅くなるだけである。

use crate::api::protocol::{Ms, Name, Reply, Request, Token};

/// ロックサーバーの、予想した状態。
pub(crate) struct LockPrediction {
    /// 延長と解放で、トークンも照合するか
    checks_token: bool,
    /// リース期間。リースのないステップでは 0
    ttl: Ms,
    /// 最後に渡したトークン
    token: Token,
    /// 持ち主と、その期限
    lease: Option<(Name, Ms)>,
}

impl LockPrediction {
    /// 時刻 `now` に、`request` へ `reply` を返した直後の状態。成功した取得でなければ、分からない。
    pub(crate) fn after(
        checks_token: bool,
        now: Ms,
        request: Request,
        reply: Reply,
    ) -> Option<Self> {
        let (Request::Acquire { name }, Reply::Granted { token, left }) = (request, reply) else {
            return None;
        };
        let mut guess = LockPrediction { checks_token, ttl: left, token, lease: None };
        guess.lend(name, now);
        Some(guess)
    }

    /// 時刻 `now` の `request` への応答。`GRANTED` のほかは、続くリクエストを変えないので区別しない。
    pub(crate) fn reply(&mut self, now: Ms, request: Request) -> Reply {
        self.lease.take_if(|(_, expiry)| self.ttl > 0 && *expiry <= now);
        match request {
            Request::Acquire { name } if self.lease.is_none() => {
                // トークンのないステップでは、0 のままである。
                self.token = self.token.saturating_add(self.token.min(1));
                self.lend(name, now)
            }
            Request::Renew { name, token } if self.is_held(name, token) => self.lend(name, now),
            Request::Release { name, token } if self.is_held(name, token) => {
                self.lease = None;
                Reply::Ok
            }
            _ => Reply::Refused,
        }
    }

    fn is_held(&self, name: Name, token: Token) -> bool {
        let is_holder = self.lease.is_some_and(|(holder, _)| holder == name);
        is_holder && (!self.checks_token || token == self.token)
    }

    fn lend(&mut self, name: Name, now: Ms) -> Reply {
        self.lease = Some((name, now.saturating_add(self.ttl)));
        Reply::Granted { token: self.token, left: self.ttl }
    }
}
