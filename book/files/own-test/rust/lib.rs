#[cfg(test)]
mod pausing;
#[cfg(test)]
mod tests;

use anyhow::Result;
use postgres::Client;
use redis::{Connection, cmd};

const LOCK: &str = "lock:demo:42";
const RELEASE: &str = "if redis.call('GET', KEYS[1]) == ARGV[1] then
    redis.call('DEL', KEYS[1]) end";

/// 出荷したかを返す。
pub fn ship(db: &mut Client, cache: &mut Connection, quantity: i32) -> Result<bool> {
    let holder = uuid::Uuid::new_v4().to_string();
    if !cmd("SET").arg((LOCK, &holder, "NX", "EX", 30)).query::<bool>(cache)? {
        return Ok(false);
    }
    let shipped = subtract(db, quantity);
    // 解放できなくても失効する。済んだ出荷を、失敗に見せない
    let _ = cmd("EVAL").arg((RELEASE, 1, LOCK, &holder)).exec(cache);
    shipped
}

fn subtract(db: &mut Client, quantity: i32) -> Result<bool> {
    let mut tx = db.transaction()?;
    let item = tx.query_one("SELECT * FROM demo_items WHERE id = 42", &[])?;
    let stock: i32 = item.get("stock");
    let write = "UPDATE demo_items SET stock = $1 WHERE id = 42";
    #[cfg(test)]
    pausing::pause();
    tx.execute(write, &[&(stock - quantity)])?;
    tx.execute("INSERT INTO demo_shipments VALUES ($1)", &[&quantity])?;
    tx.commit()?;
    Ok(true)
}
