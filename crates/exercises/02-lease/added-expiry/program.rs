//! 延長のたびに前の期限にリース期間を足すロックと、1 個を検品するごとに延長するワーカー。

use double_acquisition::store::Store;
use track::{Disk, Io, Ms, Name, Order, Program, Reply, Request, Token};

pub(crate) const PROGRAM: Program = track::program!(Lock, Store, run);
/// 同じワーカーを、この章のロックで動かすもの。
pub(crate) const RIGHT: Program = Program { lock: lease::PROGRAM.lock, ..PROGRAM };

struct Lock {
    ttl: Ms,
    token: Token,
    holder: Option<Name>,
    expiry: Ms,
}

impl Lock {
    fn new(ttl: Ms, _disk: Disk) -> Lock {
        Lock { ttl, token: 0, holder: None, expiry: 0 }
    }

    fn handle(&mut self, now: Ms, request: Request) -> Reply {
        self.holder = self.holder.filter(|_| now < self.expiry);
        match (request, self.holder) {
            (Request::Acquire { .. }, Some(holder)) => {
                Reply::Busy { holder, token: self.token, left: self.expiry - now }
            }
            (Request::Acquire { name }, None) => {
                self.holder = Some(name);
                self.token += 1;
                self.expiry = now + self.ttl;
                Reply::Granted { token: self.token, left: self.ttl }
            }
            (Request::Renew { name, .. }, Some(holder)) if name == holder => {
                // 延長なのだから、期限をリース期間だけ延ばす。
                self.expiry += self.ttl;
                Reply::Granted { token: self.token, left: self.expiry - now }
            }
            (Request::Release { name, .. }, Some(holder)) if name == holder => {
                self.holder = None;
                Reply::Ok
            }
            _ => Reply::Refused,
        }
    }
}

/// この演習の故障はクラッシュだけなので、取得したあとのリクエストは失敗しない。
async fn run(io: &mut Io, name: Name, order: Order) {
    let token = loop {
        match io.ask(Request::Acquire { name }).await {
            Some(Reply::Granted { token, .. }) => break token,
            _ => io.sleep(100).await,
        }
    };
    let Some(Reply::Value(stock)) = io.ask(Request::Read).await else { return };
    for _ in 0..order.quantity {
        io.inspect().await;
        io.ask(Request::Renew { name, token }).await;
    }
    let value = stock.saturating_sub(order.quantity);
    io.ask(Request::Write { token, value }).await;
    io.ship(order.quantity, None).await;
    io.ask(Request::Release { name, token }).await;
}
