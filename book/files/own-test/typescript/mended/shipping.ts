import type { Redis } from "ioredis";
import type { Client } from "pg";
import { Mutex } from "redis-semaphore";

const READ = "SELECT stock, version FROM demo_items WHERE id = 42";
const WRITE = `UPDATE demo_items SET stock = $1, version = version + 1
  WHERE id = 42 AND version = $2`;

export async function ship(db: Client, cache: Redis, quantity: number) {
  const lock = new Mutex(cache, "demo:42", { onLockLost: console.warn });
  await lock.acquire();
  try {
    await db.query("BEGIN");
    const [item] = (await db.query(READ)).rows;
    const written = await db.query(WRITE, [item.stock - quantity, item.version]);
    if (written.rowCount === 0) {
      await db.query("ROLLBACK");
      return false; // 先に書かれた
    }
    await db.query("INSERT INTO demo_shipments VALUES ($1)", [quantity]);
    await db.query("COMMIT");
    return true;
  } catch (error) {
    await db.query("ROLLBACK");
    throw error;
  } finally {
    await lock.release();
  }
}
