//! 同僚のワーカー。注文はどれも 1 箱なので、リースは延長しない。

use track::{Io, Name, Order, Reply, Request, Token};

// ANCHOR: worker
pub async fn run(io: &mut Io, name: Name, order: Order) {
    loop {
        let name = io.unique(name).await;
        let reply = io.ask(Request::Acquire { name }).await;
        if let Some(Reply::Granted { token, .. }) = reply {
            let is_done = process(io, token, order).await;
            io.ask(Request::Release { name, token }).await;
            if is_done {
                return;
            }
        }
        io.sleep(100).await;
    }
}

async fn process(io: &mut Io, token: Token, order: Order) -> bool {
    let reply = io.ask(Request::Register { token }).await;
    let Some(Reply::Value(stock)) = reply else {
        return false;
    };
    io.inspect().await;
    let value = stock.saturating_sub(order.quantity);
    let apply = Request::Apply { token, value, order: order.id };
    let is_applied = match io.ask(apply).await {
        Some(reply) => reply == Reply::Ok,
        None => io.ask(Request::Read).await == Some(Reply::Value(value)),
    };
    if !is_applied {
        return false;
    }
    while !io.ship(order.quantity, Some(order.id)).await {
        io.sleep(100).await;
    }
    true
}
// ANCHOR_END: worker
