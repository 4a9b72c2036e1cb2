// レシピ 4: アウトボックスの請求を、べき等キーを添えて送る
import type { Pool } from "pg";
import { connect, transaction, type Tx } from "./db.ts";

const UNSENT = "SELECT id FROM outbox WHERE status IS NULL ORDER BY created_at, id";
const CLAIM = `
  UPDATE outbox
  SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
  WHERE id = $1 AND status IS NULL
    AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
  RETURNING payload, first_tried_at < now() - INTERVAL '12 hours' AS is_stale`;
const FINISH = `UPDATE outbox SET status = $1, response = $2
  WHERE id = $3 AND status IS NULL`;

type Result = { outcome: string; status: number; body: string };
type Send = (key: string, payload: string) => Promise<Result>;
type Work = (tx: Tx, key: string, outcome: string) => Promise<void>;

/** 済んでいない行を send で送り、結果を work に渡す。失敗したキーを返す。 */
export async function sendOutbox(pool: Pool, send: Send, work: Work) {
  const unsent = await pool.query(UNSENT);
  const failed: string[] = [];
  for (const { id } of unsent.rows) {
    try {
      await sendOne(pool, id, send, work);
    } catch (error) {
      console.error(`${id} に失敗した`, error);
      failed.push(id);
    }
  }
  return failed;
}

async function sendOne(pool: Pool, key: string, send: Send, work: Work) {
  // 試したことを、送る前にコミットする
  const { rows } = await transaction(pool, async (tx) => {
    await tx.query("SET LOCAL lock_timeout = '2s'");
    return tx.query(CLAIM, [key]);
  });
  if (rows.length === 0) return; // 済んだか、1 分以内に誰かが試した
  if (rows[0].is_stale) throw new Error("API がキーを忘れたおそれがある");
  // 例外なら、次の起動が再送する
  const { outcome, status, body } = await send(key, rows[0].payload);
  if (!outcome) throw new Error("send が結果を返していない");
  await transaction(pool, async (tx) => {
    const finished = await tx.query(FINISH, [status, body, key]);
    // 応答と一緒にコミットするので 1 回になる
    if (finished.rowCount === 1) await work(tx, key, outcome);
  });
}

// ここを自分の API にする。請求の結果と応答を返し、結果が分からなければ例外にする
const charge: Send = async (key, payload) => {
  const reply = await fetch(process.env.PAYMENT_URL!, {
    method: "POST",
    body: payload,
    headers: { "Idempotency-Key": key, "Content-Type": "application/json" },
    signal: AbortSignal.timeout(10_000),
    redirect: "error",
  });
  const body = await reply.text();
  return { outcome: outcomeOf(reply, body), status: reply.status, body };
};

function outcomeOf(reply: Response, body: string) {
  if (reply.status === 402) return "declined";
  if (!reply.ok) throw new Error(`HTTP ${reply.status}: ${body}`);
  switch (JSON.parse(body).status) {
    case "succeeded":
      return "paid";
    case "requires_action":
    case "processing":
      return "pending"; // 3D セキュアなど。結果は Webhook で届く
  }
  throw new Error(`知らない応答: ${body}`);
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけである
export const settleOrder: Work = async (tx, key, outcome) => {
  const settle = `UPDATE orders SET payment = $2
    WHERE id = (SELECT order_id FROM outbox WHERE id = $1)
      AND ($2 = 'paid'
        -- 拒否は、いま結果を待っている請求のものだけを反映する
        OR ($2 = 'declined' AND payment = 'pending'
          AND $1 = concat('charge-order-', id, '-', attempt)))`;
  await tx.query(settle, [key, outcome]);
};

if (import.meta.main) {
  const failed = await sendOutbox(connect(), charge, settleOrder);
  if (failed.length > 0) process.exitCode = 1;
}
