import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, query, withLease } from "./lease.ts";

const DUE = `SELECT shop FROM prices
  WHERE due_at <= now() ORDER BY fence_token`;
const REGISTER = `UPDATE prices SET fence_token = $2
  FROM set_config('lock_timeout', '2s', true) -- この文だけの SET LOCAL
  WHERE shop = $1 AND fence_token < $2 RETURNING due_at <= now()`;
const WRITE = `UPDATE prices
  SET list = $3, due_at = now() + INTERVAL '1 hour'
  WHERE shop = $1 AND fence_token = $2 RETURNING true`;

async function compute(shop: string, signal: AbortSignal) {
  await sleep(2000); // ここで相場を読み、何分もかけて計算する
  signal.throwIfAborted(); // 区切りごとに呼び、失っていたらやめる
  return `${shop} の価格表(${new Date().toISOString()})`;
}

async function fenced(sql: string, ...values: unknown[]) {
  const rows = await query<boolean>(sql, ...values);
  if (rows.length === 0) throw new Error("トークンが古い");
  return rows[0];
}

async function rebuild(shop: string, { token, signal }: Lease) {
  const isDue = await fenced(REGISTER, shop, token);
  if (!isDue) return; // 待つ間に、ほかの実行が済ませた
  await fenced(WRITE, shop, token, await compute(shop, signal));
}

for (const shop of await query<string>(DUE)) {
  try {
    await withLease(`prices/${shop}`, (it) => rebuild(shop, it));
  } catch (error) {
    console.error(`失敗: ${shop}`, error);
    process.exitCode = 1;
  }
}
