//! レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く。

use std::time::SystemTime;

use anyhow::{Context, Result, ensure};
use postgres::types::Type;
use postgres::{Client, NoTls, Transaction};

// 日本時間で翌日の 02:00 を過ぎたのに記録のない日と、その始まりと終わり
const MISSING: &str = "
    SELECT d::date::text, d AT TIME ZONE 'Asia/Tokyo',
      (d + '1 day') AT TIME ZONE 'Asia/Tokyo'
    FROM generate_series($1::timestamp,
      now() AT TIME ZONE 'Asia/Tokyo' - INTERVAL '1 day 02:00', '1 day') AS d
    WHERE d::date NOT IN (SELECT day FROM scheduled_runs WHERE job = $2)
    ORDER BY d";
const TRY_LOCK: &str = "SELECT 1 WHERE pg_try_advisory_xact_lock(hashtext($1))";
const RECORD: &str = "INSERT INTO scheduled_runs (job, day) VALUES ($1, $2::date)
    ON CONFLICT (job, day) DO NOTHING";

/// `first_day` 以降の済んでいない日を処理し、失敗した日を返す。
pub(crate) fn run_daily(
    db: &mut Client,
    job: &str,
    first_day: &str,
    work: impl Fn(&mut Transaction, &str, SystemTime, SystemTime) -> Result<()>,
) -> Result<Vec<String>> {
    let mut failed = Vec::new();
    for row in db.query_typed(MISSING, &[(&first_day, Type::TEXT), (&job, Type::TEXT)])? {
        let day: String = row.get(0);
        let mut tx = db.transaction()?;
        if tx.execute_typed(TRY_LOCK, &[(&job, Type::TEXT)])? == 0 {
            break; // 実行中のサーバーを待たず、残りも任せる
        }
        if tx.execute_typed(RECORD, &[(&job, Type::TEXT), (&day, Type::TEXT)])? == 0 {
            continue; // ほかのサーバーが済ませた
        }
        tx.batch_execute("SET LOCAL lock_timeout = '2s'")?;
        // 記録と一緒にコミットするので 1 回になる
        let worked = work(&mut tx, &day, row.get(1), row.get(2));
        if let Err(error) = worked.and_then(|()| commit(tx)) {
            eprintln!("{job} の {day} の分に失敗した: {error:?}");
            failed.push(day);
        }
    }
    Ok(failed)
}

fn commit(mut tx: Transaction) -> Result<()> {
    tx.batch_execute("SELECT 1")?; // work が握りつぶした SQL のエラーに気づく
    Ok(tx.commit()?)
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
fn subtract(tx: &mut Transaction, _day: &str, start: SystemTime, end: SystemTime) -> Result<()> {
    let shipped = "SELECT sum(quantity), item_id FROM shipments
        WHERE shipped_at >= $1 AND shipped_at < $2 -- ::date では UTC の日になる
        GROUP BY item_id ORDER BY item_id -- ID の順ならデッドロックしない";
    let take = "UPDATE items SET stock = stock - $1 WHERE id = $2";
    for row in tx.query_typed(shipped, &[(&start, Type::TIMESTAMPTZ), (&end, Type::TIMESTAMPTZ)])? {
        let (total, item): (i64, i64) = (row.try_get(0)?, row.try_get(1)?);
        tx.execute_typed(take, &[(&total, Type::INT8), (&item, Type::INT8)])?;
    }
    Ok(())
}

fn main() -> Result<()> {
    let url = std::env::var("DATABASE_URL").context("DATABASE_URL")?;
    let first_day = std::env::var("FIRST_DAY").context("FIRST_DAY")?;
    let mut db = Client::connect(&url, NoTls)?;
    let failed = run_daily(&mut db, "shipping", &first_day, subtract)?;
    ensure!(failed.is_empty(), "{} 日分が残った", failed.len());
    Ok(())
}
