//! アウトボックスの請求を、べき等キーを添えて決済の API に送る。

use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use postgres::types::Type;
use postgres::{Client, NoTls, Row, Transaction};

const NEXT: &str = "
    SELECT id, payload, created_at < now() - interval '12 hours' AS is_stale
    FROM outbox WHERE status IS NULL AND id > $1
    ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
const FINISH: &str = "UPDATE outbox SET status = $1 WHERE id = $2";

fn charge(key: &str, payload: &str) -> Result<i32> {
    let reply = ureq::post(std::env::var("PAYMENT_URL").context("PAYMENT_URL")?)
        .header("Idempotency-Key", key)
        .content_type("application/json")
        .config()
        .timeout_global(Some(Duration::from_secs(10)))
        .max_redirects(0)
        .http_status_as_error(false)
        .build()
        .send(payload)?;
    let code = reply.status().as_u16();
    ensure!([200, 201, 402].contains(&code), "HTTP {code}"); // 402 はカードの拒否
    Ok(code.into())
}

fn send(mut tx: Transaction, key: &str, row: &Row) -> Result<()> {
    let is_stale: bool = row.try_get("is_stale")?;
    ensure!(!is_stale, "API がキーを忘れたおそれがある");
    let code = charge(key, row.try_get("payload")?)?;
    tx.execute_typed(FINISH, &[(&code, Type::INT4), (&key, Type::TEXT)])?;
    Ok(tx.commit()?)
}

fn main() -> Result<ExitCode> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let mut db = Client::connect(&url, NoTls)?;
    let mut key = String::new();
    let mut status = ExitCode::SUCCESS;
    loop {
        let mut tx = db.transaction()?;
        tx.batch_execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")?;
        let next = tx.query_typed_opt(NEXT, &[(&key, Type::TEXT)])?;
        let Some(row) = next else { return Ok(status) };
        key = row.try_get("id")?;
        if let Err(error) = send(tx, &key, &row) {
            eprintln!("{key} に失敗した: {error:?}");
            status = ExitCode::FAILURE;
            db = Client::connect(&url, NoTls)?;
        }
    }
}
