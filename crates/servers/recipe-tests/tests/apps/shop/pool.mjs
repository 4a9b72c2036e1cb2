// TypeScript のレシピを import し、接続が 1 本だけのプールで同時に呼ぶ。

import assert from "node:assert/strict";
import process from "node:process";
import pg from "pg";
import { transaction } from "./db.ts";
import { runExclusive } from "./exclusive.ts";
import { runDaily } from "./nightly.ts";
import { processOrders } from "./orders.ts";
import "./prices.ts";
import { relay } from "./relay.ts";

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
const accept = async () => ({ status: 204, body: "" });
const jobs = (work) => [
  runDaily(pool, "shipping", firstDay, work),
  processOrders(pool, work),
  relay(pool, "ship-", accept, work),
];

// 失敗した処理は知らされ、何も残さず、接続をプールに返す。
for (const work of [throwing, swallowing]) {
  for (const failed of await Promise.all(jobs(work))) assert.notDeepEqual(failed, []);
  await assert.rejects(runExclusive(pool, 1001, work));
  assert.equal(await taken(), 0);
  await pool.query("UPDATE outbox SET last_tried_at = NULL");
}

await assert.rejects(runExclusive(pool, 1001, rollingBack));

// タイマーが重なって鳴っても、それぞれの日と、2 件の注文と、1 件の出荷を 1 回ずつ処理する。
assert.deepEqual((await Promise.all([...jobs(take), ...jobs(take)])).flat(), []);
assert.equal(await taken(), (await value("SELECT count(*)::int FROM scheduled_runs")) + 2 + 1);
await pool.end();

// ROLLBACK が送られないままタイムアウトした接続は、捨てる。次の処理は、書きかけをコミットしない。
const open = (options) => new pg.Pool({ connectionString: process.env.DATABASE_URL, ...options });
const [impatient, other] = [open({ max: 1 }), open()];
const blocker = await other.connect();
const stock = async () => (await blocker.query("SELECT stock FROM items WHERE id = 42")).rows;
const before = await stock();
await blocker.query("SELECT pg_advisory_lock(1)");
let settings;
const stalling = async (tx) => {
  await take(tx);
  // query_timeout を短くする。接続の準備まで急がせないように、ここからの 2 文だけにする。
  settings = tx.connectionParameters;
  settings.query_timeout = 100;
  await tx.query("SELECT pg_advisory_xact_lock(1)");
};
await assert.rejects(transaction(impatient, stalling), /timeout/);
settings.query_timeout = 0;
await blocker.query("SELECT pg_advisory_unlock(1)");
await transaction(impatient, (tx) => tx.query("SELECT 1"));
assert.deepEqual(await stock(), before);
blocker.release();
await Promise.all([impatient.end(), other.end()]);
