//! 未処理の注文を、何台ででも手分けして処理する。

use std::process::ExitCode;

use anyhow::{Context, Result};
use postgres::types::Type;
use postgres::{Client, NoTls, Row, Transaction};

const LIMITS: &str = "SET LOCAL lock_timeout = '2s';
    SET LOCAL idle_in_transaction_session_timeout = '15s'";
const NEXT: &str = "
    SELECT id, item_id, quantity FROM orders WHERE NOT done AND id > $1
    ORDER BY id LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED";
const TAKE: &str = "UPDATE items SET stock = stock - $1 WHERE id = $2";
const FINISH: &str = "UPDATE orders SET done = true WHERE id = $1";

fn ship(mut tx: Transaction, id: i64, order: &Row) -> Result<()> {
    let item: i64 = order.try_get("item_id")?;
    let quantity: i64 = order.try_get("quantity")?;
    // ここを自分の処理にする
    tx.execute_typed(TAKE, &[(&quantity, Type::INT8), (&item, Type::INT8)])?;
    tx.execute_typed(FINISH, &[(&id, Type::INT8)])?;
    Ok(tx.commit()?)
}

fn main() -> Result<ExitCode> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let mut db = Client::connect(&url, NoTls)?;
    let mut id: i64 = 0;
    let mut status = ExitCode::SUCCESS;
    loop {
        let mut tx = db.transaction()?;
        tx.batch_execute(LIMITS)?;
        let next = tx.query_typed_opt(NEXT, &[(&id, Type::INT8)])?;
        let Some(order) = next else { return Ok(status) };
        id = order.try_get("id")?;
        if let Err(error) = ship(tx, id, &order) {
            eprintln!("注文 {id} に失敗した: {error:?}");
            status = ExitCode::FAILURE;
            // 切れているかもしれないので、接続ごと捨てる
            db = Client::connect(&url, NoTls)?;
        }
    }
}
