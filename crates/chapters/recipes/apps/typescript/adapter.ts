// lease.ts を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。
import { createInterface } from "node:readline";
import mysql from "mysql2/promise";
import pg from "pg";
import {
  Busy,
  Conflict,
  Leases,
  Lost,
  type Lease,
  type Options,
  type Queryable,
  type Row,
} from "./lease.js";

const env = process.env as Record<string, string>;
const isMysql = env.DB === "mysql";
/** 環境変数 name にある SQL を、文に分ける。最後の ; の後ろに、文はない。 */
const statements = (name: string) => env[name].split(";").slice(0, -1);
/** テストに、JSON を 1 行送る。 */
const say = (line: object) => console.log(JSON.stringify(line));
/** エラーを捨てるハンドラー。 */
const ignore = () => {};

/** 最大 max 本の接続のプールを作る。接続を待つ時間の上限は pg にだけ渡し、0 は無制限を表す。 */
function createPool(max: number, connectionTimeoutMillis = 0): any {
  const server = `${env.DB}://${env.DB_USER}@${env.LOCK_ADDRS}`;
  if (isMysql) return mysql.createPool({ uri: `${server}/test`, connectionLimit: max });
  return new pg.Pool({ connectionString: `${server}/postgres`, max, connectionTimeoutMillis });
}

/** アプリケーションのプール。テストは接続を切るので、error イベントでプロセスを終わらせない。 */
const pool = createPool(/* max */ 4).on("error", ignore);
/** リース専用のプール。 */
const leasePool = createPool(/* max */ 2, /* connectionTimeoutMillis */ 3000);
/** アプリケーションのプールから、接続を 1 本借りる。 */
const borrow = () => (isMysql ? pool.getConnection() : pool.connect());

// 自動コミットでない接続を渡す、誤った設定。
if (env.VARIANT === "manual") {
  leasePool.on(isMysql ? "connection" : "connect", (db: any) => db.query("BEGIN"));
}
// このメソッドがない、8.20 までの pg を再現する。
if (env.VARIANT === "old") delete (pg.Client.prototype as any).getTransactionStatus;

/** TypeORM の DataSource のように、行だけを返す query。 */
function rowsOf(db: Queryable) {
  return async (...args: unknown[]) => {
    const result = await db.query(...args);
    return result.rows ?? result[0]; // 行は、pg では rows に、mysql2 では先頭の要素にある
  };
}

/** アプリケーションのトランザクションの中で body を実行する。失敗した接続は、プールに返さない。 */
async function transaction(body: (tx: Queryable) => Promise<void>) {
  const tx = await borrow();
  try {
    // 借りている間の切断は、接続の error イベントになる。失敗は、query の例外で受け取る。
    tx.on("error", ignore);
    for (const sql of ["BEGIN", ...statements("TX_BEGIN")]) await tx.query(sql);
    await body(tx);
    // TX_END は、TX_BEGIN で変えた設定を、接続をプールに返す前に戻す。
    for (const sql of ["COMMIT", ...statements("TX_END")]) await tx.query(sql);
    tx.off("error", ignore);
    tx.release();
  } catch (error) {
    await tx.query("ROLLBACK").catch(ignore);
    // 設定を戻していないので、接続を捨てる。pg では、release に true を渡すと捨てられる。
    if (isMysql) tx.destroy();
    else tx.release(true);
    throw error;
  }
}

/** ジョブが処理する注文。sql は、計算の代わりに実行する。 */
type Order = { id: string; sku: string; count: number; sql: string };

/** 実行中のジョブの注文。 */
let orders: Record<string, Order>;
/** pending が入れ子に取るリース。ジョブに指定がなければ、取らない。 */
let inner: Options | undefined;

/** inbox に記録のない注文の ID。 */
async function pending() {
  if (inner) await leases.withLease(inner, async () => {});
  const recorded = await rowsOf(pool)("SELECT id FROM inbox");
  const done = recorded.map((it: any) => String(it.id));
  return Object.keys(orders).filter((id) => !done.includes(id));
}

/** 注文を処理済みとして記録する。id はテストが決めた値なので、そのまま埋め込む。 */
const record = (tx: Queryable, id: string) => tx.query(`INSERT INTO inbox (id) VALUES ('${id}')`);

/** 引き当てたあとの在庫を返す。 */
async function allocate(stock: number, order: Order) {
  await pool.query(order.sql);
  return stock - order.count;
}

// ANCHOR: call
const leases = new Leases(leasePool); // pg か mysql2/promise

// job は { name, ttlMs, withinMs }
const run = (job: Options) => leases.runJob(job, pending, ship);

async function ship(lease: Lease, orderId: string) {
  const order = orders[orderId];
  const row = await lease.read("items", { sku: order.sku });
  const stock = await allocate(Number(row.values.stock), order);
  await transaction(async (tx) => {
    await lease.write(tx, row, { stock });
    await record(tx, orderId);
  });
}
// ANCHOR_END: call

/** 持ち続けているリース。end を呼ぶと処理が終わり、withLease が戻ると ended が完了する。 */
let held: { lease: Lease; end: (fail: boolean) => void; ended: Promise<void> } | undefined;
/** 最後に読んだ行。 */
let lastRead: Row;

/** lease を held に置き、release が届くか、リースを失うまで待つ。 */
async function hold(lease: Lease, ended: Promise<void>) {
  const fail = await new Promise<boolean>((end) => {
    held = { lease, end, ended };
    lease.signal.onabort = () => {
      say({ ev: "lost" });
      end(false);
    };
  });
  // signal は解放のときにも中止される。それは、失ったとは知らせない。
  lease.signal.onabort = null;
  lease.check(); // 失っていたら、例外で処理を抜ける
  if (fail) throw new Error("わざと失敗");
}

/** withLease の処理に入り、release が届くまでそこにとどまる。取得した時点でトークンを返す。 */
function acquire(options: Options) {
  return new Promise<object>((grant, refuse) => {
    const ended: Promise<void> = leases.withLease(options, (lease) => {
      grant({ token: String(lease.token) });
      // この処理は取得の応答を待ってから呼ばれるので、ended にはもう値がある。
      return hold(lease, ended);
    });
    ended.catch(refuse); // 取得のあとの失敗は、ここでは無視され、release に返る
  });
}

/** 1 つのトランザクションで、最後に読んだ行を書く。again があれば、2 回書く。 */
function write(lease: Lease, request: any) {
  const changes = { [request.column ?? "stock"]: request.value };
  return transaction(async (tx) => {
    await lease.write(tx, lastRead, changes);
    if (request.again) await lease.write(tx, lastRead, changes);
  });
}

/** トランザクションでないものを順に渡す。最後のエラーだけを、呼び出し元に伝える。 */
async function writeOutsideTransaction(lease: Lease) {
  const db = await borrow();
  const writeWith = (tx: Queryable) => lease.write(tx, lastRead, { stock: 0 });

  // プールそのもの、行だけを返すラッパー、トランザクションの状態を調べられないラッパー。
  const notConnections = [pool, { query: rowsOf(pool) }, { query: db.query.bind(db) }];
  for (const tx of notConnections) {
    await writeWith(tx).catch(ignore);
  }
  // 最後は、BEGIN を送っていない接続である。
  return writeWith(db).finally(() => db.release());
}

/** 更新した行の数を返さない接続を渡す。 */
function writeUncounted(lease: Lease) {
  return transaction((tx) => {
    // トランザクションの検査には通るように、tx を継承して、query だけを差し替える。
    const uncounted = Object.create(tx, { query: { value: rowsOf(tx) } });
    return lease.write(uncounted, lastRead, { stock: 0 });
  });
}

/** request の操作を行い、応答に足す項目があれば返す。 */
async function serve(request: any): Promise<any> {
  // 時間はミリ秒である。within の既定値は、テストの途中では過ぎない。
  const { op, name = env.LOCK_NAME, ttl = Number(env.LOCK_TTL_MS), within = 600_000 } = request;
  const options = { name, ttlMs: ttl, withinMs: within };
  if (op === "acquire") return acquire(options);
  if (op === "job") {
    // 本文の run は注文を引数に取らないので、pending と ship には変数で渡す。
    orders = Object.fromEntries(request.orders.map((it: Order) => [it.id, it]));
    inner = request.inner && { ...options, name: request.inner };
    return run(options);
  }

  // 残りは、acquire で取得したリースへの操作である。
  if (!held) throw new Lost("取得していない");
  const { lease, end, ended } = held;
  switch (op) {
    case "release":
      end(request.fail);
      // 解放が済むのを待って応答する。処理の失敗も、ここで返る。
      return ended;
    case "check":
      return lease.check();
    case "read":
      lastRead = await lease.read(request.table ?? "items", request.key ?? { sku: name });
      return { value: Number(lastRead.values.stock) };
    case "write":
      return write(lease, request);
    case "bare":
      return writeOutsideTransaction(lease);
    case "uncounted":
      return writeUncounted(lease);
    default:
      throw new Error(`知らない操作: ${op}`);
  }
}

/** request の操作を行い、成否を応答する。 */
async function answer(request: any) {
  try {
    const result = await serve(request);
    say({ id: request.id, r: "yes", ...result });
  } catch (error) {
    // 拒否と分かるのは、この 3 種類だけである。ほかは、実行されたかどうかが分からない。
    const isRefusal = [Busy, Lost, Conflict].some((kind) => error instanceof kind);
    say({ id: request.id, r: isRefusal ? "no" : "unknown", msg: String(error) });
  }
}

// ほかのプロセスが先に済ませた文は失敗するが、それでよい。
for (const sql of statements("SETUP")) {
  await pool.query(sql.replace("{name}", env.LOCK_NAME)).catch(ignore);
}
say({ ev: "ready", v: 1, kind: "auto", can: ["check", "lost", "read", "write"] });
for await (const line of createInterface({ input: process.stdin })) {
  // 取得やジョブが止まっている間も次のリクエストを受け付けるように、await しない。
  answer(JSON.parse(line));
}
process.exit(); // リースや接続が残っていても終わる
