import pg from "pg";

export type Tx = pg.PoolClient;

export function connect() {
  const connectionString = process.env.DATABASE_URL;
  const pool = new pg.Pool({ connectionString, allowExitOnIdle: true });
  return pool.on("error", console.error);
}

/** body が戻ればコミットし、例外ならロールバックする。 */
export async function transaction<T>(pool: pg.Pool, body: (tx: Tx) => Promise<T>) {
  const tx = await pool.connect();
  tx.on("error", console.error); // 受けないと、切断でプロセスが落ちる
  let isBroken = false;
  try {
    await tx.query("BEGIN");
    const result = await body(tx);
    // body が SQL のエラーを握りつぶしたり、自分でトランザクションを終えたりしていれば、失敗する
    await tx.query("SAVEPOINT intact; COMMIT");
    return result;
  } catch (error) {
    // ロールバックできなかった接続をプールに返すと、次に借りた処理が書きかけをコミットする
    await tx.query("ROLLBACK").catch(() => (isBroken = true));
    throw error;
  } finally {
    tx.off("error", console.error);
    tx.release(isBroken);
  }
}
