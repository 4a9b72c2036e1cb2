//! 管理者のワーカー。読者のコードの代わりに動き、注文の個数だけ在庫を補充する。

use crate::api::io::Io;
use crate::api::program::Program;
use crate::api::protocol::{Name, Reply, Request};

/// ワーカーだけのプログラム。サーバーは、読者のものを使う。
pub(super) const ADMIN: Program = Program {
    name: module_path!(),
    lock: |_, _| Box::new(|_, _| Reply::Error),
    store: |_| Box::new(|_, _| Reply::Error),
    worker: |io, name, order| Box::pin(refill(io, name, order.quantity)),
};

/// 管理者は止まることがあるが、応答は必ず受け取る。拒否されたら、取得からやり直す。
async fn refill(mut io: Io, name: Name, quantity: u64) {
    loop {
        let Some(Reply::Granted { token, .. }) = io.ask(Request::Acquire { name }).await else {
            io.sleep(100).await;
            continue;
        };
        let mut reply = io.ask(Request::Register { token }).await;
        if let Some(Reply::Value(stock)) = reply {
            reply = io.ask(Request::Write { token, value: stock.saturating_add(quantity) }).await;
        }
        io.ask(Request::Release { name, token }).await;
        if reply == Some(Reply::Ok) {
            return;
        }
    }
}
