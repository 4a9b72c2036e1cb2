//! 解答: 先にインボックスへ挿入し、挿入できたときだけ、同じトランザクションで在庫を引く。あとから来た挿入は、先のトランザクションが終わるまで待たされる。

use exercises_heavy::Verdict;
use exercises_heavy::checks::recipes_inbox::{Order, check};
use postgres::{Client, Error};

fn handle(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    if tx.execute("INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING", &[&order.id])? == 1 {
        tx.execute("UPDATE stock SET amount = amount - $1", &[&order.quantity])?;
    }
    tx.commit()
}

pub fn main() -> Verdict {
    check(handle).into()
}
