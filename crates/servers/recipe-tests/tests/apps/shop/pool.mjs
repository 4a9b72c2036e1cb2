// TypeScript のレシピを import し、接続が 1 本だけのプールで同時に呼ぶ。

import assert from "node:assert/strict";
import process from "node:process";
import pg from "pg";
import { runExclusive } from "./exclusive.ts";
import { runDaily } from "./nightly.ts";
import { processOrders } from "./orders.ts";
import { sendOutbox } from "./payments.ts";
import "./prices.ts";

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: 1,
  connectionTimeoutMillis: 60_000,
});
const value = async (text) => (await pool.query({ text, rowMode: "array" })).rows[0][0];
const taken = () => value("SELECT 100 - stock::int FROM items WHERE id = 42");
const firstDay = await value("SELECT (current_date - 3)::text");

const take = (tx) => tx.query("UPDATE items SET stock = stock - 1 WHERE id = 42");
const throwing = (tx) => take(tx).then(() => Promise.reject(new Error("不具合")));
const swallowing = (tx) => take(tx).then(() => tx.query("SELECT 1 / 0").catch(() => {}));
const rollingBack = (tx) => take(tx).then(() => tx.query("ROLLBACK"));
const accept = async () => ({ outcome: "sent", status: 204, body: "" });
const jobs = (work) => [
  runDaily(pool, "shipping", firstDay, work),
  processOrders(pool, work),
  sendOutbox(pool, accept, work),
];

// 失敗した処理は知らされ、何も残さず、接続をプールに返す。
for (const work of [throwing, swallowing]) {
  for (const failed of await Promise.all(jobs(work))) assert.notDeepEqual(failed, []);
  await assert.rejects(runExclusive(pool, 1001, work));
  assert.equal(await taken(), 0);
  await pool.query("UPDATE outbox SET last_tried_at = NULL");
}

await assert.rejects(runExclusive(pool, 1001, rollingBack));

// タイマーが重なって鳴っても、それぞれの日と、2 件の注文と、1 件の請求を 1 回ずつ処理する。
assert.deepEqual((await Promise.all([...jobs(take), ...jobs(take)])).flat(), []);
assert.equal(await taken(), (await value("SELECT count(*)::int FROM scheduled_runs")) + 2 + 1);
await pool.end();
