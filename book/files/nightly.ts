import pg from "pg";

const JOB = "shipping";
const ORIGIN = "SELECT 1 FROM scheduled_runs WHERE job = $1 LIMIT 1";
const MISSING = `
  WITH runs AS (SELECT scheduled_at FROM scheduled_runs WHERE job = $1)
  SELECT generate_series(min(scheduled_at),
    now() AT TIME ZONE 'Asia/Tokyo', '1 day')::text AS at FROM runs
  EXCEPT SELECT scheduled_at::text FROM runs ORDER BY 1`;
const RECORD = "INSERT INTO scheduled_runs VALUES ($1, $2) ON CONFLICT DO NOTHING";
const WORK = `
  UPDATE items SET stock = stock - total
  FROM (SELECT item_id, sum(quantity) AS total FROM shipments
    WHERE shipped_on = $1::date - 1 GROUP BY item_id) AS shipped
  WHERE id = item_id`;

async function connect() {
  const db = new pg.Client(process.env.DATABASE_URL);
  db.on("error", console.error); // 受けないと、切断でプロセスが落ちる
  await db.connect();
  return db;
}

async function run(db: pg.Client, at: string) {
  // SQL の合間の処理が 15 秒を超えるなら、延ばす
  await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '15s'");
  const recorded = await db.query(RECORD, [JOB, at]);
  if (recorded.rowCount === 0) return; // ほかのサーバーが済ませた
  await db.query("SET LOCAL lock_timeout = '2s'");
  await db.query(WORK, [at]); // ここを自分の処理にする
  await db.query("SELECT 1"); // 処理が SQL のエラーを握りつぶしていたら、ここで失敗する
}

let db = await connect();
const origin = await db.query(ORIGIN, [JOB]);
if (origin.rowCount === 0) throw new Error("scheduled_runs に起点の行がない");
const missing = await db.query(MISSING, [JOB]);
for (const { at } of missing.rows) {
  try {
    await run(db, at);
    await db.query("COMMIT");
  } catch (error) {
    console.error(`${at} の回に失敗した`, error);
    process.exitCode = 1;
    await db.end(); // 切れているかもしれないので、接続ごと捨てる
    db = await connect();
  }
}
await db.end();
