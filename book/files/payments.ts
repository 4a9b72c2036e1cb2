import pg from "pg";

const NEXT = `
  SELECT id, payload, created_at < now() - interval '12 hours' AS is_stale
  FROM outbox WHERE status IS NULL AND id > $1
  ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`;

async function connect() {
  const db = new pg.Client(process.env.DATABASE_URL);
  db.on("error", console.error); // 受けないと、切断でプロセスが落ちる
  await db.connect();
  return db;
}

async function claim(db: pg.Client, after: string) {
  await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '15s'");
  const { rows } = await db.query(NEXT, [after]);
  return rows[0];
}

async function charge(key: string, payload: string) {
  const reply = await fetch(process.env.PAYMENT_URL!, {
    method: "POST",
    body: payload,
    headers: { "Idempotency-Key": key, "Content-Type": "application/json" },
    signal: AbortSignal.timeout(10_000),
    redirect: "error",
  });
  await reply.body?.cancel();
  // 402 はカードの拒否
  if (![200, 201, 402].includes(reply.status)) throw new Error(`HTTP ${reply.status}`);
  return reply.status;
}

let db = await connect();
let row = await claim(db, "");
while (row) {
  try {
    if (row.is_stale) throw new Error("API がキーを忘れたおそれがある");
    const code = await charge(row.id, row.payload);
    await db.query("UPDATE outbox SET status = $1 WHERE id = $2", [code, row.id]);
    await db.query("COMMIT");
  } catch (error) {
    console.error(`${row.id} に失敗した`, error);
    process.exitCode = 1;
    await db.end();
    db = await connect();
  }
  row = await claim(db, row.id);
}
await db.end();
