//! 演習: 同じ注文が同時に届いても、在庫を 1 回だけ引く
//!
//! `handle` は、本物の PostgreSQL の在庫から `order.quantity` 個(1 以上で、在庫は足りる)を引く。
//! 分離レベルは既定の READ COMMITTED で、テーブルは次のとおりである。`stock` には 1 行だけがある。
//!
//! ```sql
//! CREATE TABLE inbox (order_id BIGINT PRIMARY KEY);
//! CREATE TABLE stock (amount BIGINT NOT NULL);
//! ```
//!
//! - `Ok` を返すとキューに確認応答が送られ、`Err` を返すと同じ注文がもう一度届く。
//! - `Ok` を返した注文も、また届くことがある。2 つのワーカーに同時に届くことも、途中で接続が切れることもある。
//! - どの注文も 1 回だけ引く。故障も競合もなければ、処理済みの注文にも `Ok` を返す。

use exercises_heavy::Verdict;
use exercises_heavy::checks::recipes_inbox::{Order, check};
use postgres::{Client, Error};

fn handle(db: &mut Client, order: &Order) -> Result<(), Error> {
    let seen = db.query_opt("SELECT FROM inbox WHERE order_id = $1", &[&order.id])?;
    if seen.is_none() {
        db.execute("UPDATE stock SET amount = amount - $1", &[&order.quantity])?;
        db.execute("INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING", &[&order.id])?;
    }
    Ok(())
}

pub fn main() -> Verdict {
    check(handle).into()
}
