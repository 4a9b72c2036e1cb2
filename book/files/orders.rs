//! レシピ 3: 未処理の注文を、何台かで分担する。

use anyhow::{Context, Result, ensure};
use postgres::types::Type;
use postgres::{Client, NoTls, Transaction};

const PENDING: &str = "SELECT id FROM orders WHERE NOT done ORDER BY id";
const CLAIM: &str = "SELECT id FROM orders WHERE id = $1 AND NOT done
    FOR NO KEY UPDATE SKIP LOCKED";
const FINISH: &str = "UPDATE orders SET done = true WHERE id = $1";

type Work<'a> = &'a dyn Fn(&mut Transaction, i64) -> Result<()>;

/// 未処理の注文を 1 件ずつ処理し、失敗した注文の ID を返す。
pub(crate) fn process_orders(db: &mut Client, work: Work) -> Result<Vec<i64>> {
    let mut failed = Vec::new();
    for row in db.query_typed(PENDING, &[])? {
        let id = row.try_get(0)?;
        if let Err(error) = process_one(db.transaction()?, id, work) {
            eprintln!("注文 {id} に失敗した: {error:?}");
            failed.push(id);
        }
    }
    Ok(failed)
}

fn process_one(mut tx: Transaction, id: i64, work: Work) -> Result<()> {
    if tx.execute_typed(CLAIM, &[(&id, Type::INT8)])? == 0 {
        return Ok(()); // ほかのサーバーが処理しているか、済ませた
    }
    tx.batch_execute("SET LOCAL lock_timeout = '2s'")?;
    work(&mut tx, id)?; // done と一緒にコミットするので 1 回になる
    tx.execute_typed(FINISH, &[(&id, Type::INT8)])?;
    Ok(tx.commit()?)
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
fn take_stock(tx: &mut Transaction, order_id: i64) -> Result<()> {
    let lines = "SELECT quantity, item_id FROM order_lines WHERE order_id = $1
        ORDER BY item_id -- ID の順ならデッドロックしない";
    let take = "UPDATE items SET stock = stock - $1 WHERE id = $2";
    for line in tx.query_typed(lines, &[(&order_id, Type::INT8)])? {
        let (quantity, item): (i32, i64) = (line.try_get(0)?, line.try_get(1)?);
        tx.execute_typed(take, &[(&quantity, Type::INT4), (&item, Type::INT8)])?;
    }
    Ok(())
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let failed = process_orders(&mut Client::connect(&url, NoTls)?, &take_stock)?;
    ensure!(failed.is_empty(), "{} 件が残った", failed.len());
    Ok(())
}
