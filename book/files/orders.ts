import pg from "pg";

const NEXT = `
  SELECT id, item_id, quantity FROM orders WHERE NOT done AND id > $1
  ORDER BY id LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED`;
const TAKE = "UPDATE items SET stock = stock - $1 WHERE id = $2";

async function connect() {
  const db = new pg.Client(process.env.DATABASE_URL);
  db.on("error", console.error); // 受けないと、切断でプロセスが落ちる
  await db.connect();
  return db;
}

async function claim(db: pg.Client, after: string) {
  await db.query(`BEGIN; SET LOCAL lock_timeout = '2s';
    SET LOCAL idle_in_transaction_session_timeout = '15s'`);
  const { rows } = await db.query(NEXT, [after]);
  return rows[0];
}

let db = await connect();
let order = await claim(db, "0");
while (order) {
  try {
    await db.query(TAKE, [order.quantity, order.item_id]); // ここを自分の処理にする
    await db.query("UPDATE orders SET done = true WHERE id = $1", [order.id]);
    await db.query("COMMIT");
  } catch (error) {
    console.error(`注文 ${order.id} に失敗した`, error);
    process.exitCode = 1;
    await db.end(); // 切れているかもしれないので、接続ごと捨てる
    db = await connect();
  }
  order = await claim(db, order.id);
}
await db.end();
