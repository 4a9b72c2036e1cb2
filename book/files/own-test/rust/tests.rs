use std::sync::Mutex;

use anyhow::{Context, Result, ensure};
use redis::TypedCommands;

use crate::pausing::{WAIT, Worker};
use crate::{LOCK, ship};

const TOTALS: &str = "SELECT stock,
    (SELECT sum(quantity)::int FROM demo_shipments) FROM demo_items";
static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());

fn address(name: &str) -> Result<String> {
    std::env::var(name).context(format!("{name} にテスト用の接続先を入れる"))
}

fn connect() -> Result<(postgres::Client, redis::Connection)> {
    let mut config: postgres::Config = address("RACE_DATABASE_URL")?.parse()?;
    config.connect_timeout(WAIT).options("-c lock_timeout=20s");
    let cache = redis::Client::open(address("RACE_REDIS_URL")?)?;
    Ok((config.connect(postgres::NoTls)?, cache.get_connection_with_timeout(WAIT)?))
}

fn order(quantity: i32) -> Result<Worker> {
    let (mut db, mut cache) = connect()?;
    Worker::start(move || ship(&mut db, &mut cache, quantity))
}

#[test]
fn paused_holder_b_first() -> Result<()> {
    race("B")
}

#[test]
fn paused_holder_a_first() -> Result<()> {
    race("A")
}

fn race(first: &str) -> Result<()> {
    let _turn = ONE_AT_A_TIME.lock();
    let (mut db, mut cache) = connect()?;
    db.batch_execute(&std::fs::read_to_string("schema.sql")?)?;
    cache.del(LOCK)?;

    let a = order(3)?;
    ensure!(a.is_paused, "A が書き込みの直前まで来ない");
    ensure!(cache.del(LOCK)? == 1, "ロックのキーがない");
    let b = order(5)?;
    let mut workers = if first == "B" { [b, a] } else { [a, b] };
    workers.iter_mut().try_for_each(Worker::resume)?;
    workers.into_iter().try_for_each(Worker::finish)?;

    let totals = db.query_one(TOTALS, &[])?;
    let stock: i32 = totals.get(0);
    let shipped: i32 = totals.try_get(1).context("何も出荷されていない")?;
    ensure!(stock == 100 - shipped, "{shipped} 個出荷して、在庫が {stock}");
    Ok(())
}
