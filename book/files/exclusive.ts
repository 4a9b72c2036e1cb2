import { once } from "node:events";
import pg from "pg";

const LOCK = 1001; // ジョブごとに違う番号にする

// ここを自分の処理にする。exit は呼ばずに戻る
async function job() {
  console.log("実行中。Enter で終わる");
  await once(process.stdin, "data");
}

function abort(error: unknown) {
  console.error("ロックを確かめられないので止める", error);
  process.exit(1);
}

const db = new pg.Client({
  connectionString: process.env.DATABASE_URL,
  query_timeout: 5000,
});
const confirm = () => db.query("SELECT 1").catch(abort);
db.on("error", abort);
await db.connect();

// コミットせず、プロセスが終わるまでロックを持つ
await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '15s'");
const { rows } = await db.query("SELECT pg_try_advisory_xact_lock($1) AS ok", [LOCK]);
if (!rows[0].ok) {
  console.log("ほかで動いているので、今回は見送る");
  process.exit(0);
}
await confirm();
setInterval(confirm, 1000);
await job();
await confirm();
// パイプへの出力は、書き終わるのを待たないと exit で失われる
await new Promise((done) => process.stdout.write("", done));
await new Promise((done) => process.stderr.write("", done));
process.exit();
