//! 取得したときのトークンではなく、書く直前に調べたトークンを添えるワーカー。

use fencing::store::Store;
use track::{Io, Name, Order, Program, Reply, Request};

pub(crate) const PROGRAM: Program = track::program!(lease::lock::Lock, Store, run);

async fn run(io: &mut Io, name: Name, order: Order) {
    loop {
        let Some(Reply::Granted { token, .. }) = io.ask(Request::Acquire { name }).await else {
            io.sleep(100).await;
            continue;
        };
        let is_done = process(io, name, order).await;
        io.ask(Request::Release { name, token }).await;
        if is_done {
            return;
        }
        io.sleep(100).await;
    }
}

async fn process(io: &mut Io, name: Name, order: Order) -> bool {
    let Some(Reply::Value(stock)) = io.ask(Request::Read).await else {
        return false;
    };
    io.inspect().await;
    // 最新のトークンを添えれば、古いと言われずに済む。
    let latest = io.ask(Request::Acquire { name }).await;
    let Some(Reply::Busy { token, .. } | Reply::Granted { token, .. }) = latest else {
        return false;
    };
    let value = stock.saturating_sub(order.quantity);
    if io.ask(Request::Write { token, value }).await != Some(Reply::Ok) {
        return false;
    }
    io.ship(order.quantity, None).await;
    true
}
