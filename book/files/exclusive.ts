// レシピ 5: ジョブが動いている間、同じジョブの起動を見送る
import type { Pool } from "pg";
import { connect, transaction, type Tx } from "./db.ts";

const TRY_LOCK = "SELECT pg_try_advisory_xact_lock($1) AS ok";
// プロセスが落ちたら、実行中の SQL も止めさせる
const WATCH = "SET LOCAL client_connection_check_interval = '1s'";

type Work = (tx: Tx) => Promise<void>;

/** ジョブごとの番号 lock をロックできたら work を呼ぶ。呼んだかを返す。 */
export function runExclusive(pool: Pool, lock: number, work: Work) {
  return transaction(pool, async (tx) => {
    const { rows } = await tx.query(TRY_LOCK, [lock]);
    if (!rows[0].ok) return false;
    await tx.query(WATCH);
    await work(tx); // ロックは、このトランザクションが終わるまで外れない
    return true;
  });
}

// ここを自分の処理にする。全体が 1 つのトランザクションなので、中でコミットしない。
// 重ならないのは tx で送った SQL だけで、ほかの処理はロックが外れても続く
const report: Work = async (tx) => {
  console.log("実行中。Enter で集計して終わる");
  for await (const _ of process.stdin) break;
  const { rows } = await tx.query("SELECT count(*) FROM orders");
  console.log(rows[0].count);
};

if (import.meta.main) {
  const ran = await runExclusive(connect(), 1001, report);
  if (!ran) console.log("ほかで動いているので、今回は見送る");
}
