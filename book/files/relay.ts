// レシピ 4: アウトボックスの出荷の依頼を、べき等キーを添えて送る
import type { Pool } from "pg";
import { connect, transaction, type Tx } from "./db.ts";

// 試した行は後ろに回す。応答のない行が並んでも、ほかの行に順番が来る
const UNSENT = `SELECT id FROM outbox WHERE status IS NULL AND starts_with(id, $1)
  ORDER BY last_tried_at NULLS FIRST, created_at, id`;
const CLAIM = `
  UPDATE outbox
  SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
  WHERE id = $1 AND status IS NULL
    AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
  RETURNING payload, first_tried_at < now() - INTERVAL '12 hours' AS is_stale`;
const FINISH = `UPDATE outbox SET status = $1, response = $2
  WHERE id = $3 AND status IS NULL`;

type Reply = { status: number; body: string };
type Send = (key: string, payload: string) => Promise<Reply>;
type Work = (tx: Tx, key: string, body: string) => Promise<void>;

/** キーが prefix で始まる行を送り、応答を work に渡す。失敗したキーを返す。 */
export async function relay(pool: Pool, prefix: string, send: Send, work: Work) {
  const unsent = await pool.query(UNSENT, [prefix]);
  const failed: string[] = [];
  for (const { id } of unsent.rows) {
    try {
      await relayOne(pool, id, send, work);
    } catch (error) {
      console.error(`${id} に失敗した`, error);
      failed.push(id);
    }
  }
  return failed;
}

async function relayOne(pool: Pool, key: string, send: Send, work: Work) {
  // 試したことを、送る前にコミットする
  const { rows } = await transaction(pool, async (tx) => {
    await tx.query("SET LOCAL lock_timeout = '2s'");
    return tx.query(CLAIM, [key]);
  });
  if (rows.length === 0) return; // 済んだか、1 分以内に誰かが試した
  if (rows[0].is_stale) throw new Error("宛先がキーを忘れたおそれがあるので、送らない");
  // 例外なら、次の起動が再送する
  const { status, body } = await send(key, rows[0].payload);
  if (!status) throw new Error("send がステータスを返していない");
  await transaction(pool, async (tx) => {
    const finished = await tx.query(FINISH, [status, body, key]);
    // 応答と一緒にコミットするので 1 回になる
    if (finished.rowCount === 1) await work(tx, key, body);
  });
}

// ここを自分の宛先にする。知らない応答は、200 でも例外にする
const ship: Send = async (key, payload) => {
  const reply = await fetch(process.env.WAREHOUSE_URL!, {
    method: "POST",
    body: payload,
    headers: { "Idempotency-Key": key, "Content-Type": "application/json" },
    signal: AbortSignal.timeout(10_000),
    redirect: "error",
  });
  const body = await reply.text();
  if (!reply.ok || JSON.parse(body).status !== "accepted") {
    throw new Error(`知らない応答: ${reply.status} ${body}`);
  }
  return { status: reply.status, body };
};

// ここを自分の処理にする。1 回になるのは、リレーに呼ばれて tx で書いた分だけである
const recordShipment: Work = async (tx, key) => {
  const record = `INSERT INTO shipments SELECT now(), item_id, quantity
    FROM order_lines JOIN outbox USING (order_id) WHERE outbox.id = $1`;
  await tx.query(record, [key]);
};

if (import.meta.main) {
  const failed = await relay(connect(), "ship-", ship, recordShipment);
  if (failed.length > 0) process.exitCode = 1;
}
