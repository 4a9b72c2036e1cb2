//! 実行予定時刻ごとに 1 回だけ、前日の出荷を在庫から引く。

use std::process::ExitCode;

use anyhow::{Context, Result};
use postgres::types::Type;
use postgres::{Client, NoTls};

const JOB: &str = "shipping";
const ORIGIN: &str = "SELECT 1 FROM scheduled_runs WHERE job = $1 LIMIT 1";
const MISSING: &str = "
    WITH runs AS (SELECT scheduled_at FROM scheduled_runs WHERE job = $1)
    SELECT generate_series(min(scheduled_at),
      now() AT TIME ZONE 'Asia/Tokyo', '1 day')::text FROM runs
    EXCEPT SELECT scheduled_at::text FROM runs ORDER BY 1";
const RECORD: &str = "
    INSERT INTO scheduled_runs VALUES ($1, $2::timestamp)
    ON CONFLICT DO NOTHING";
const WORK: &str = "
    UPDATE items SET stock = stock - total
    FROM (SELECT item_id, sum(quantity) AS total FROM shipments
      WHERE shipped_on = $1::date - 1 GROUP BY item_id) AS shipped
    WHERE id = item_id";

fn missing(url: &str) -> Result<Vec<String>> {
    let mut db = Client::connect(url, NoTls)?;
    let origin = db.query_typed_opt(ORIGIN, &[(&JOB, Type::TEXT)])?;
    origin.context("scheduled_runs に起点の行がない")?;
    let rows = db.query_typed(MISSING, &[(&JOB, Type::TEXT)])?;
    Ok(rows.iter().map(|row| row.get(0)).collect())
}

fn run(url: &str, at: &str) -> Result<()> {
    let mut db = Client::connect(url, NoTls)?;
    let mut tx = db.transaction()?;
    // SQL の合間の処理が 15 秒を超えるなら、延ばす
    tx.batch_execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")?;
    if tx.execute_typed(RECORD, &[(&JOB, Type::TEXT), (&at, Type::TEXT)])? == 0 {
        return Ok(()); // ほかのサーバーが済ませた
    }
    tx.batch_execute("SET LOCAL lock_timeout = '2s'")?;
    tx.execute_typed(WORK, &[(&at, Type::TEXT)])?; // ここを自分の処理にする
    tx.batch_execute("SELECT 1")?; // 処理が SQL のエラーを握りつぶしていたら、ここで失敗する
    Ok(tx.commit()?)
}

fn main() -> Result<ExitCode> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let mut status = ExitCode::SUCCESS;
    for at in missing(&url)? {
        if let Err(error) = run(&url, &at) {
            eprintln!("{at} の回に失敗した: {error:?}");
            status = ExitCode::FAILURE;
        }
    }
    Ok(status)
}
