import type { Redis } from "ioredis";
import type { Client } from "pg";
import { Mutex } from "redis-semaphore";

const READ = "SELECT stock FROM demo_items WHERE id = 42";
const WRITE = "UPDATE demo_items SET stock = $1 WHERE id = 42";

export async function ship(db: Client, cache: Redis, quantity: number) {
  const lock = new Mutex(cache, "demo:42", { onLockLost: console.warn });
  await lock.acquire();
  try {
    await db.query("BEGIN");
    const [item] = (await db.query(READ)).rows;
    await db.query(WRITE, [item.stock - quantity]);
    await db.query("INSERT INTO demo_shipments VALUES ($1)", [quantity]);
    await db.query("COMMIT");
  } catch (error) {
    await db.query("ROLLBACK");
    throw error;
  } finally {
    await lock.release();
  }
}
