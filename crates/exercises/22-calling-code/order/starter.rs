//! 演習: ロックとトランザクションの順序を直す
//!
//! `ship` は、注文の個数を読み、100 個ある在庫から引く。
//! サーバー A(3 個)と B(5 個)が、同時にこれを実行する。
//!
//! - 呼び出しがどこで入れ替わっても、在庫を 92 個にする。
//! - 注文の読み取りと在庫の書き込みは、同じトランザクションで行う。
//!   分離レベルは MySQL の REPEATABLE READ である。
//! - 故障は起きず、ロックは解放するまで失効しない。`acquire` は、ロックが空くまで待つ。
//!
//! ```text
//! app.acquire()    app.release()    app.transaction(|app| { ... })
//! app.read_order() -> u64           app.write_stock(stock)
//! app.read_stock() -> u64           app.read_stock_for_update() -> u64
//! ```

use exercises::Verdict;
use exercises::checks::calling_code_order::*;

fn ship(app: &mut App) {
    app.transaction(|app| {
        let quantity = app.read_order();
        app.acquire();
        let stock = app.read_stock();
        app.write_stock(stock - quantity);
        app.release();
    });
}

pub fn main() -> Verdict {
    check(ship)
}
