// レシピ 6: 店ごとの価格表を、リースの下で作り直す
import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, query, withLease } from "./lease.ts";

const DUE = `SELECT shop FROM prices
  WHERE due_at <= now() ORDER BY fence_token`;
const REGISTER = `UPDATE prices SET fence_token = $2
  FROM set_config('lock_timeout', '2s', true) -- この文だけの SET LOCAL
  WHERE shop = $1 AND fence_token < $2 RETURNING due_at <= now()`;
const WRITE = `UPDATE prices
  SET list = $3, due_at = now() + INTERVAL '1 hour'
  WHERE shop = $1 AND fence_token = $2`;

type Work = (shop: string, signal: AbortSignal) => Promise<string>;

async function fenced(sql: string, ...values: unknown[]) {
  const rows = await query<boolean>(sql, ...values);
  if (rows.length === 0) throw new Error("トークンが古い");
  return rows[0];
}

async function rebuild(shop: string, work: Work, { token, signal }: Lease) {
  const isDue = await fenced(REGISTER, shop, token);
  if (!isDue) return; // 待つ間に、ほかの実行が済ませた
  const result = await work(shop, signal);
  await fenced(WRITE, shop, token, result); // 引き継がれていたら、拒否される
}

/** 予定を過ぎた店の価格表を work で作り直し、失敗した店を返す。 */
export async function rebuildDue(work: Work) {
  const failed: string[] = [];
  for (const shop of await query<string>(DUE)) {
    try {
      await withLease(`prices/${shop}`, (it) => rebuild(shop, work, it));
    } catch (error) {
      console.error(`失敗: ${shop}`, error);
      failed.push(shop);
    }
  }
  return failed;
}

// ここを自分の処理にする。トークンが守るのは返した値だけなので、ここでは書き込まない
async function compute(shop: string, signal: AbortSignal) {
  await sleep(2000); // 相場を読み、何分もかけて計算する
  signal.throwIfAborted(); // 区切りごとに呼び、失っていたらやめる
  return `${shop} の価格表(${new Date().toISOString()})`;
}

if (import.meta.main) {
  const failed = await rebuildDue(compute);
  if (failed.length > 0) process.exitCode = 1;
}
