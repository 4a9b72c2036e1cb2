//! レシピ 4: アウトボックスの請求を、べき等キーを添えて送る。

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use postgres::types::Type;
use postgres::{Client, NoTls, Transaction};

const UNSENT: &str = "SELECT id FROM outbox WHERE status IS NULL ORDER BY created_at, id";
const CLAIM: &str = "
    UPDATE outbox
    SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
    WHERE id = $1 AND status IS NULL
      AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
    RETURNING payload, first_tried_at < now() - INTERVAL '12 hours' AS is_stale";
const FINISH: &str = "UPDATE outbox SET status = $1, response = $2
    WHERE id = $3 AND status IS NULL";

type Sender<'a> = &'a dyn Fn(&str, &str) -> Result<(&'static str, i32, String)>;
type Work<'a> = &'a dyn Fn(&mut Transaction, &str, &str) -> Result<()>;

/// 済んでいない行を `send` で送り、結果を `work` に渡す。失敗したキーを返す。
pub(crate) fn send_outbox(db: &mut Client, send: Sender, work: Work) -> Result<Vec<String>> {
    let mut failed = Vec::new();
    for row in db.query_typed(UNSENT, &[])? {
        let key: String = row.try_get(0)?;
        if let Err(error) = send_one(db, &key, send, work) {
            eprintln!("{key} に失敗した: {error:?}");
            failed.push(key);
        }
    }
    Ok(failed)
}

fn send_one(db: &mut Client, key: &str, send: Sender, work: Work) -> Result<()> {
    let mut tx = db.transaction()?;
    tx.batch_execute("SET LOCAL lock_timeout = '2s'")?;
    let Some(row) = tx.query_typed_opt(CLAIM, &[(&key, Type::TEXT)])? else {
        return Ok(()); // 済んだか、1 分以内に誰かが試した
    };
    tx.commit()?; // 試したことを、送る前にコミットする
    let is_stale: bool = row.try_get("is_stale")?;
    ensure!(!is_stale, "API がキーを忘れたおそれがある");
    // エラーなら、次の起動が再送する
    let (outcome, status, body) = send(key, row.try_get("payload")?)?;

    let mut tx = db.transaction()?;
    let finished = tx
        .execute_typed(FINISH, &[(&status, Type::INT4), (&body, Type::TEXT), (&key, Type::TEXT)])?;
    if finished == 1 {
        work(&mut tx, key, outcome)?; // 応答と一緒にコミットするので 1 回になる
        tx.batch_execute("SELECT 1")?; // work が握りつぶした SQL のエラーに気づく
    }
    Ok(tx.commit()?)
}

// ここを自分の API にする。請求の結果と応答を返し、結果が分からなければエラーにする
fn charge(key: &str, payload: &str) -> Result<(&'static str, i32, String)> {
    let reply = ureq::post(std::env::var("PAYMENT_URL").context("PAYMENT_URL")?)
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
    Ok((outcome_of(status, &body)?, status, body))
}

fn outcome_of(status: i32, body: &str) -> Result<&'static str> {
    if status == 402 {
        return Ok("declined");
    }
    ensure!(status / 100 == 2, "HTTP {status}: {body}");
    let payment: serde_json::Value = serde_json::from_str(body)?;
    match payment["status"].as_str() {
        Some("succeeded") => Ok("paid"),
        // 3D セキュアなど。結果は Webhook で届く
        Some("requires_action" | "processing") => Ok("pending"),
        _ => bail!("知らない応答: {body}"),
    }
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけである
fn settle_order(tx: &mut Transaction, key: &str, outcome: &str) -> Result<()> {
    let settle = "UPDATE orders SET payment = $2
        WHERE id = (SELECT order_id FROM outbox WHERE id = $1)
          AND ($2 = 'paid'
            -- 拒否は、いま結果を待っている請求のものだけを反映する
            OR ($2 = 'declined' AND payment = 'pending'
              AND $1 = concat('charge-order-', id, '-', attempt)))";
    tx.execute_typed(settle, &[(&key, Type::TEXT), (&outcome, Type::TEXT)])?;
    Ok(())
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let failed = send_outbox(&mut Client::connect(&url, NoTls)?, &charge, &settle_order)?;
    ensure!(failed.is_empty(), "{} 件が残った", failed.len());
    Ok(())
}
