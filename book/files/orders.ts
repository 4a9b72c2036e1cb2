// レシピ 3: 未処理の注文を、何台かで分担する
import type { Pool } from "pg";
import { connect, transaction, type Tx } from "./db.ts";

const PENDING = "SELECT id FROM orders WHERE NOT done ORDER BY id";
const CLAIM = `SELECT id FROM orders WHERE id = $1 AND NOT done
  FOR NO KEY UPDATE SKIP LOCKED`;
const FINISH = "UPDATE orders SET done = true WHERE id = $1";

type Work = (tx: Tx, orderId: string) => Promise<void>;

/** 未処理の注文を 1 件ずつ処理し、失敗した注文の ID を返す。 */
export async function processOrders(pool: Pool, work: Work) {
  const pending = await pool.query(PENDING);
  const failed: string[] = [];
  for (const { id } of pending.rows) {
    try {
      await transaction(pool, async (tx) => {
        const claimed = await tx.query(CLAIM, [id]);
        if (claimed.rowCount === 0) return; // ほかのサーバーが処理しているか、済ませた
        await tx.query("SET LOCAL lock_timeout = '2s'");
        await work(tx, id); // done と一緒にコミットするので 1 回になる
        await tx.query(FINISH, [id]);
      });
    } catch (error) {
      console.error(`注文 ${id} に失敗した`, error);
      failed.push(id);
    }
  }
  return failed;
}

// ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
// ORM などが別の接続で書いた分は含まない
const takeStock: Work = async (tx, orderId) => {
  const lines = `SELECT quantity, item_id FROM order_lines WHERE order_id = $1
    ORDER BY item_id -- ID の順ならデッドロックしない`;
  const take = "UPDATE items SET stock = stock - $1 WHERE id = $2";
  const { rows } = await tx.query(lines, [orderId]);
  for (const row of rows) await tx.query(take, [row.quantity, row.item_id]);
};

if (import.meta.main) {
  const failed = await processOrders(connect(), takeStock);
  if (failed.length > 0) process.exitCode = 1;
}
