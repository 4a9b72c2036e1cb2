// レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く
import type { Pool } from "pg";
import { connect, transaction, type Tx } from "./db.ts";

// 日本時間で翌日の 02:00 を過ぎたのに記録のない日と、その始まりと終わり
const MISSING = `
  SELECT d::date::text AS day, d AT TIME ZONE 'Asia/Tokyo' AS start,
    (d + '1 day') AT TIME ZONE 'Asia/Tokyo' AS end
  FROM generate_series($1::timestamp,
    now() AT TIME ZONE 'Asia/Tokyo' - INTERVAL '1 day 02:00', '1 day') AS d
  WHERE d::date NOT IN (SELECT day FROM scheduled_runs WHERE job = $2)
  ORDER BY d`;
const TRY_LOCK = "SELECT pg_try_advisory_xact_lock(hashtext($1)) AS ok";
const RECORD = `INSERT INTO scheduled_runs (job, day) VALUES ($1, $2::date)
  ON CONFLICT (job, day) DO NOTHING`;

type Work = (tx: Tx, day: string, start: Date, end: Date) => Promise<void>;

/** firstDay 以降の済んでいない日を処理し、失敗した日を返す。 */
export async function runDaily(pool: Pool, job: string, firstDay: string, work: Work) {
  const missing = await pool.query(MISSING, [firstDay, job]);
  const failed: string[] = [];
  for (const { day, start, end } of missing.rows) {
    try {
      const outcome = await transaction(pool, async (tx) => {
        const lock = await tx.query(TRY_LOCK, [job]);
        if (!lock.rows[0].ok) return "busy";
        const recorded = await tx.query(RECORD, [job, day]);
        if (recorded.rowCount === 0) return; // ほかのサーバーが済ませた
        await tx.query("SET LOCAL lock_timeout = '2s'");
        await work(tx, day, start, end); // 記録と一緒にコミットするので 1 回になる
      });
      if (outcome === "busy") break; // 実行中のサーバーを待たず、残りも任せる
    } catch (error) {
      console.error(`${job} の ${day} の分に失敗した`, error);
      failed.push(day);
    }
  }
  return failed;
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
const subtractShipments: Work = async (tx, day, start, end) => {
  const shipped = `SELECT sum(quantity), item_id FROM shipments
    WHERE shipped_at >= $1 AND shipped_at < $2 -- ::date では UTC の日になる
    GROUP BY item_id ORDER BY item_id -- ID の順ならデッドロックしない`;
  const take = "UPDATE items SET stock = stock - $1 WHERE id = $2";
  const { rows } = await tx.query(shipped, [start, end]);
  for (const row of rows) await tx.query(take, [row.sum, row.item_id]);
};

if (import.meta.main) {
  const firstDay = process.env.FIRST_DAY;
  if (!firstDay) throw new Error("FIRST_DAY に、最初の日を YYYY-MM-DD で渡す");
  const failed = await runDaily(connect(), "shipping", firstDay, subtractShipments);
  if (failed.length > 0) process.exitCode = 1;
}
