//! レシピ 4: アウトボックスの出荷の依頼を、べき等キーを添えて送る。

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use postgres::types::Type;
use postgres::{Client, NoTls, Transaction};

// 試した行は後ろに回す。応答のない行が並んでも、ほかの行に順番が来る
const UNSENT: &str = "SELECT id FROM outbox WHERE status IS NULL AND starts_with(id, $1)
    ORDER BY last_tried_at NULLS FIRST, created_at, id";
const CLAIM: &str = "
    UPDATE outbox
    SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
    WHERE id = $1 AND status IS NULL
      AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
    RETURNING payload, first_tried_at < now() - INTERVAL '12 hours' AS is_stale";
const FINISH: &str = "UPDATE outbox SET status = $1, response = $2
    WHERE id = $3 AND status IS NULL";

type Sender<'a> = &'a dyn Fn(&str, &str) -> Result<(i32, String)>;
type Work<'a> = &'a dyn Fn(&mut Transaction, &str, &str) -> Result<()>;

/// キーが `prefix` で始まる行を送り、応答を `work` に渡す。失敗したキーを返す。
pub(crate) fn relay(
    db: &mut Client,
    prefix: &str,
    send: Sender,
    work: Work,
) -> Result<Vec<String>> {
    let mut failed = Vec::new();
    for row in db.query_typed(UNSENT, &[(&prefix, Type::TEXT)])? {
        let key: String = row.try_get(0)?;
        if let Err(error) = relay_one(db, &key, send, work) {
            eprintln!("{key} に失敗した: {error:?}");
            failed.push(key);
        }
    }
    Ok(failed)
}

fn relay_one(db: &mut Client, key: &str, send: Sender, work: Work) -> Result<()> {
    let mut tx = db.transaction()?;
    tx.batch_execute("SET LOCAL lock_timeout = '2s'")?;
    let Some(row) = tx.query_typed_opt(CLAIM, &[(&key, Type::TEXT)])? else {
        return Ok(()); // 済んだか、1 分以内に誰かが試した
    };
    tx.commit()?; // 試したことを、送る前にコミットする
    let is_stale: bool = row.try_get("is_stale")?;
    ensure!(!is_stale, "宛先がキーを忘れたおそれがあるので、送らない");
    // エラーなら、次の起動が再送する
    let (status, body) = send(key, row.try_get("payload")?)?;

    let mut tx = db.transaction()?;
    let finished = tx
        .execute_typed(FINISH, &[(&status, Type::INT4), (&body, Type::TEXT), (&key, Type::TEXT)])?;
    if finished == 1 {
        work(&mut tx, key, &body)?; // 応答と一緒にコミットするので 1 回になる
        tx.batch_execute("SELECT 1")?; // work が握りつぶした SQL のエラーに気づく
    }
    Ok(tx.commit()?)
}

// ここを自分の宛先にする。知らない応答は、200 でもエラーにする
fn ship(key: &str, payload: &str) -> Result<(i32, String)> {
    let reply = ureq::post(std::env::var("WAREHOUSE_URL").context("WAREHOUSE_URL")?)
        .header("Idempotency-Key", key)
        .content_type("application/json")
        .config()
        .timeout_global(Some(Duration::from_secs(10)))
        .max_redirects(0)
        .http_status_as_error(false)
        .build()
        .send(payload)?;
    let status = reply.status().as_u16().into();
    let body = reply.into_body().read_to_string()?;
    let json: serde_json::Value = serde_json::from_str(&body).unwrap_or_default();
    ensure!(status / 100 == 2 && json["status"] == "accepted", "知らない応答: {status} {body}");
    Ok((status, body))
}

// ここを自分の処理にする。1 回になるのは、リレーに呼ばれて tx で書いた分だけである
fn record_shipment(tx: &mut Transaction, key: &str, _body: &str) -> Result<()> {
    let record = "INSERT INTO shipments SELECT now(), item_id, quantity
        FROM order_lines JOIN outbox USING (order_id) WHERE outbox.id = $1";
    tx.execute_typed(record, &[(&key, Type::TEXT)])?;
    Ok(())
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let mut db = Client::connect(&url, NoTls)?;
    let failed = relay(&mut db, "ship-", &ship, &record_shipment)?;
    ensure!(failed.is_empty(), "{} 件が残った", failed.len());
    Ok(())
}
