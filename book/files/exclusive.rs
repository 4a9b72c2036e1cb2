//! ジョブが動いている間、同じジョブの起動を見送らせる。

use std::time::Duration;
use std::{io, process, thread};

use anyhow::{Context, Result, anyhow};
use postgres::types::Type;
use postgres::{Client, NoTls};

const LOCK: i64 = 1001; // ジョブごとに違う番号にする
const TRY_LOCK: &str = "SELECT pg_try_advisory_xact_lock($1)";

// ここを自分の処理にする。exit は呼ばずに戻る
fn job() -> Result<()> {
    println!("実行中。Enter で終わる");
    io::stdin().read_line(&mut String::new())?;
    Ok(())
}

fn confirm(db: &mut Client) {
    if let Err(error) = db.is_valid(Duration::from_secs(5)) {
        eprintln!("ロックを確かめられないので止める: {error}");
        process::exit(1);
    }
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let mut db = Client::connect(&url, NoTls)?;
    // コミットせず、プロセスが終わるまでロックを持つ
    db.batch_execute("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '15s'")?;
    let row = db.query_typed_one(TRY_LOCK, &[(&LOCK, Type::INT8)])?;
    let is_locked: bool = row.try_get(0)?;
    if !is_locked {
        println!("ほかで動いているので、今回は見送る");
        return Ok(());
    }
    confirm(&mut db);
    let running = thread::spawn(job);
    while !running.is_finished() {
        thread::sleep(Duration::from_secs(1));
        confirm(&mut db);
    }
    confirm(&mut db);
    running.join().map_err(|_| anyhow!("ジョブがパニックした"))?
}
