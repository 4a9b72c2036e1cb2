// PostgreSQL か MySQL の 1 行をリースにして、バッチを 1 台で最後まで動かす。
//
// 『動かして学ぶ分散ロック』のレシピ、バージョン 3.0.0。SPDX-License-Identifier: MIT OR Apache-2.0
// Node.js 20 以上。pg 8.23(8.21 以上が要る。PostgreSQL 15)と、
// mysql2 3.27(MySQL 8.4、InnoDB)で確かめた。
//
//   // connectionTimeoutMillis がないと、応答のない接続の試みがプールを埋め、障害のあとも回復しない
//   const pool = new pg.Pool({ connectionString, max: 2, connectionTimeoutMillis: 3000 });
//   const leases = new Leases(pool);
//   const job = { name: 'shipping', ttlMs: 30_000, withinMs: 600_000 };
//   await leases.runJob(job, unshippedIds, async (lease, orderId) => {
//     const row = await lease.read('items', { sku: 'X' });
//     await transaction(async (tx) => { // アプリケーションのトランザクション
//       await lease.write(tx, row, { stock: Number(row.values.stock) - 3 });
//       await tx.query('INSERT INTO shipped (id) VALUES ($1)', [orderId]); // id は主キー
//     });
//   });
//
// テーブルは lease-postgres.sql か lease-mysql.sql で作る。
// 守るテーブルには、fence_token と version を足す(どちらも BIGINT NOT NULL DEFAULT 0)。
// その行を書くほかのコードも、version を 1 増やす。
// 読んだ値から計算して書くコードは、さらに version を比べるか、FOR UPDATE で読む。
// アプリケーションのトランザクションには、ロック待ちとアイドルのタイムアウトをつける。
// つけないと、COMMIT の前に止まった持ち主が、行をロックし続ける。

import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

// :名前 には値が、{名前} には検査した識別子が入る。
const POSTGRES = {
  quote: '"',
  create: "INSERT INTO leases (name) VALUES (:name) ON CONFLICT DO NOTHING",
  acquire: `UPDATE leases SET holder = :holder, token = token + 1,
    expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
    WHERE name = :name AND expires_at <= clock_timestamp()`,
  renew: `UPDATE leases SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
    WHERE name = :name AND holder = :holder AND expires_at > clock_timestamp()`,
  register: `UPDATE {table} SET fence_token = :token
    FROM set_config('lock_timeout', '2s', true)
    WHERE {key} AND fence_token < :token`,
  start: "INSERT INTO job_runs (id, name) VALUES (:run, :name) ON CONFLICT DO NOTHING",
  finish: "UPDATE job_runs SET finished_at = now(), error = :error WHERE id = :run",
};
const MYSQL: typeof POSTGRES = {
  quote: "`",
  create: "INSERT IGNORE INTO leases (name) VALUES (:name)",
  acquire: `UPDATE leases SET holder = :holder, token = token + 1,
    expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
    WHERE name = :name AND expires_at <= UTC_TIMESTAMP(6)`,
  renew: `UPDATE leases SET expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
    WHERE name = :name AND holder = :holder AND expires_at > UTC_TIMESTAMP(6)`,
  register: "UPDATE {table} SET fence_token = :token WHERE {key} AND fence_token < :token",
  start: "INSERT IGNORE INTO job_runs (id, name) VALUES (:run, :name)",
  finish: "UPDATE job_runs SET finished_at = UTC_TIMESTAMP(6), error = :error WHERE id = :run",
};
const TOKEN = "SELECT token FROM leases WHERE name = :name AND holder = :holder";
const RELEASE =
  "UPDATE leases SET holder = NULL, expires_at = DEFAULT WHERE name = :name AND holder = :holder";
const CATCH_UP =
  "UPDATE leases SET token = :seen WHERE name = :name AND holder = :holder AND token < :seen";
const READ = "SELECT * FROM {table} WHERE {key}";
const WRITE = `UPDATE {table} SET {changes} version = version + 1
  WHERE {key} AND fence_token = :token AND version = :version`;

const TRIES = 5; // 1 つの注文を、あきらめるまでに試す回数
const LIMIT = 3000; // リース用の接続での 1 つの操作を、あきらめるまでのミリ秒
const PAUSE = 100; // その操作をリトライする間隔
const BACKOFF = 1000; // 取得や注文をやり直すまでに待つ時間の目安
const RENEW_AT = 1 / 3; // 延長する時点(TTL に対する割合)
const STOP_AT = 0.8; // 延長できないまま、処理に中止を知らせる時点
const EXAMPLES = 5; // あきらめた注文のうち、メッセージに挙げる件数
const MAX_NAME_BYTES = 200;
const MIN_TTL = 1000;
const MAX_TTL = 3_600_000;
const MAX_WITHIN = 604_800_000; // 7 日

// pg の getTransactionStatus が返す値。
const PG_IN_TRANSACTION = "T";
const PG_IN_FAILED_TRANSACTION = "E";
// MySQL の応答にある serverStatus のビット。
const MYSQL_IN_TRANSACTION = 1;
const MYSQL_AUTOCOMMIT = 2;

/** このファイルが定めるエラーの基底クラス。 */
export class LeaseError extends Error {
  override name = this.constructor.name;
}
/** runJob が、すべての注文を終えられなかった。人に知らせる。 */
export class Failed extends LeaseError {}
/** 安全に実行できない使い方か、設定の誤り。やり直しても変わらない。 */
export class Refused extends LeaseError {}
/** その行がない。 */
export class Missing extends Refused {}
/** 読んだあとで行が変わった。ロールバックして、read からやり直す。 */
export class Conflict extends LeaseError {}
/** ほかに持ち主がいる。処理は始めていない。 */
export class Busy extends LeaseError {}
/** リースを失ったか、期限が近い。理由はメッセージにある。 */
export class Lost extends LeaseError {}
/** データベースが応答しないか、ロックが空かない。 */
export class Unavailable extends LeaseError {}

const DRIVERS = "pg(8.21 以上)か mysql2/promise";
const ADD_COLUMNS = "守るテーブルには、fence_token と version を BIGINT NOT NULL DEFAULT 0 で足す";
/** PostgreSQL の SQLSTATE と MySQL のエラー番号ごとの、種類と直し方。 */
const ERRORS: [unknown[], typeof LeaseError, string][] = [
  [["42P01", 1146], Refused, "テーブルがない。leases と job_runs は、レシピの SQL で作る"],
  [["42703", 1054], Refused, `カラムがない。名前を確かめる。${ADD_COLUMNS}`],
  [["42501", 1142, 1143], Refused, "権限がない。SELECT、INSERT、UPDATE を GRANT する"],
  [["22P02", "42804", "42883", 1292], Refused, "値の型が、カラムと合わない"],
  [["55P03", 1205], Unavailable, "行のロックが空かない。開いたままのトランザクションを調べる"],
  [["40001", "40P01", 1213], Conflict, "ほかのトランザクションと競合した"],
];

/** pg か mysql2/promise の、プールか接続。ドライバーは import せず、実行時に確かめる。 */
export type Queryable = { query: Function };
/** ttlMs は延長しないリースが失効するまでの時間で、withinMs は処理全体の制限時間である。 */
export type Options = { name: string; ttlMs: number; withinMs: number };
type Values = Record<string, any>;
type Target = { table: string; key: Values };
type Bound = [sql: string, params: unknown[]];
type Result = { rows: Values[]; count: number; inTransaction: boolean };
type Pending<Id> = () => Promise<Id[]>;
type Handle<Id> = (lease: Lease, id: Id) => Promise<unknown>;
/** read が返す行。1 回の write にだけ使える。pg は、BIGINT の値を文字列で返す。 */
export type Row = Readonly<Target & { values: Readonly<Values>; lease: Lease }>;

/** 外側のリース。入れ子の検出と、期限の引き継ぎに使う。 */
const held = new AsyncLocalStorage<Lease[]>();

/** リースの下で処理を実行する入口。 */
export class Leases {
  #db;

  /** 処理が接続を使い切ると延長できないので、アプリケーションとは別のプールを渡す。 */
  constructor(pool: Queryable) {
    this.#db = new Database(pool);
  }

  /**
   * すべての注文を 1 回ずつ処理して戻るか、withinMs(と記録の LIMIT)までに Failed を投げる。
   *
   * pending は、記録のない注文の ID を、プライマリから読んですべて返す。handle は、write と注文の
   * 記録を 1 つのトランザクションでコミットする。記録は ID を主キーとする INSERT にし、例外は
   * 握りつぶさない。延長も期限もイベントループで動くので、長い同期の計算はワーカースレッドに移す。
   */
  async runJob<Id extends string | number>(
    options: Options,
    pending: Pending<Id>,
    handle: Handle<Id>,
  ) {
    validate(options);
    await new Job(this.#db, options, pending, handle).run();
  }

  /**
   * リースを 1 回だけ取りにいき、最長 withinMs まで延長しながら work を実行する。
   *
   * 待たず、やり直さず、記録もしない。work が最後まで進んだなら、途中で失っていても、その値を返す。
   */
  async withLease<T>(options: Options, work: (lease: Lease) => Promise<T>): Promise<T> {
    validate(options);
    const lease = new Lease(this.#db, options, deadlineAfter(options.withinMs));
    return lease.hold(work);
  }
}

function validate({ name, ttlMs, withinMs }: Options): void {
  if (!name || Buffer.byteLength(name) > MAX_NAME_BYTES) {
    throw new Refused("リースの名前は、1〜200 バイトにする");
  }
  // NaN と undefined も拒否できるように、範囲の中にあることを確かめる。
  if (!(ttlMs >= MIN_TTL && ttlMs <= MAX_TTL && withinMs > 0 && withinMs <= MAX_WITHIN)) {
    throw new Refused("ttlMs は 1 秒から 1 時間まで、withinMs は 7 日までのミリ秒にする");
  }
  if (held.getStore()?.some((outer) => outer.name === name && !outer.signal.aborted)) {
    throw new Refused(`リース ${name} は入れ子にできない。外側の lease を渡して使う`);
  }
}

/** 外側のジョブが Failed になったあとで書かないよう、入れ子のリースは外側の期限までにする。 */
function deadlineAfter(withinMs: number): number {
  return Math.min(
    performance.now() + withinMs,
    ...(held.getStore() ?? []).map((outer) => outer.deadline),
  );
}

/** runJob の 1 回の実行。期限まで、リースを取り直しては残りの注文を処理する。 */
class Job<Id> {
  #db;
  #options;
  #pending;
  #handle;
  #deadline;
  /**
   * 文の :名前 に入る値。複数の文にまとめて渡し、文は必要な名前だけを使う。
   * holder は直前の試行のリースを指し、#attempt が書き換える。空のうちは、何も解放されない。
   */
  #args;
  /** 注文ごとの、失敗した回数 */
  #failures = new Map<Id, number>();
  /** 成功か Refused で結果が決まり、もう試さない注文 */
  #settled = new Set<Id>();
  /** 注文ごとの、pending に残っている理由 */
  #reasons = new Map<Id, string>();
  // 次の 2 つは、期限を過ぎたときに Failed のメッセージに入れる。
  #step = "リースの取得";
  #lastError = "なし";

  constructor(db: Database, options: Options, pending: Pending<Id>, handle: Handle<Id>) {
    this.#db = db;
    this.#options = options;
    this.#pending = pending;
    this.#handle = handle;
    this.#deadline = deadlineAfter(options.withinMs);
    this.#args = { name: options.name, run: randomUUID(), holder: "" };
  }

  async run(): Promise<void> {
    const error = await this.#keepTrying();
    const statements = [RELEASE, this.#db.sql.start, this.#db.sql.finish];
    await this.#db
      .run(statements, { ...this.#args, error: error?.message ?? null })
      .catch((cause) => console.warn(`ジョブ ${this.#args.name} の結果を記録できない: ${cause}`));
    if (error) throw error;
  }

  /** 期限まで試す。run が記録してから投げられるように、Failed は投げずに返す。 */
  async #keepTrying(): Promise<Failed | void> {
    while (performance.now() < this.#deadline) {
      try {
        return await before(this.#deadline, this.#attempt());
      } catch (cause) {
        if (cause instanceof Refused) {
          return new Failed(`ジョブ ${this.#args.name}: ${cause}`, { cause });
        }
        this.#note(String(cause));
      }
      await sleep(Math.min(BACKOFF, until(this.#deadline)));
    }
    return new Failed(
      `ジョブ ${this.#args.name} が時間内に終わらない。` +
        `最後に始めた処理: ${this.#step}。最後のエラー: ${this.#lastError}`,
    );
  }

  async #attempt(): Promise<void> {
    // 障害で解放できなかった前回のリースを先に解放すれば、その失効を待たずに済む。
    await this.#db.run([RELEASE, this.#db.sql.start], this.#args);
    const lease = new Lease(this.#db, this.#options, this.#deadline);
    this.#args.holder = lease.holder;
    await lease.hold(() => this.#drain(lease));
  }

  /** pending が空になるまで処理する。もう試さない注文だけが残ったら、Refused を投げる。 */
  async #drain(lease: Lease): Promise<void> {
    const isOpen = (id: Id) => !this.#settled.has(id) && (this.#failures.get(id) ?? 0) < TRIES;
    for (;;) {
      // このループは期限のあとも動く。Failed で知らせる、中断した注文の #step を上書きしない。
      if (until(this.#deadline) > 0) this.#step = "pending";
      const orders = await this.#pending();
      if (
        !Array.isArray(orders) ||
        !orders.every((id) => ["string", "number"].includes(typeof id))
      ) {
        throw new Refused("pending は、注文の ID を文字列か数の配列で返すようにする");
      }
      if (orders.length === 0) return;
      if (!orders.some(isOpen)) {
        const examples = orders.slice(0, EXAMPLES).map((id) => `${id}(${this.#reasons.get(id)})`);
        throw new Refused(`${orders.length} 件の注文をあきらめた: ${examples.join("、")}`);
      }
      for (const id of orders) {
        if (isOpen(id)) await this.#tryOrder(lease, id);
      }
    }
  }

  async #tryOrder(lease: Lease, id: Id): Promise<void> {
    lease.check();
    this.#step = `注文 ${id}`;
    const started = performance.now();
    try {
      await this.#handle(lease, id);
      // 記録を忘れた handle や、古い値を返す pending に、同じ注文を繰り返させない。
      this.#settled.add(id);
      this.#reasons.set(id, "処理したのに pending に残っている。注文の記録を確かめる");
    } catch (caught) {
      // リースを失ったあとの例外は、注文の失敗に数えないよう、Lost に置き換える。
      const error = lease.signal.reason ?? caught;
      this.#reasons.set(id, String(error));
      this.#note(`注文 ${id}: ${error}`);
      const delay = this.#countFailure(id, error, performance.now() - started);
      await pause(delay, lease.signal);
    }
  }

  /** 失敗を数えて、次の注文までに待つミリ秒を返す。 */
  #countFailure(id: Id, error: unknown, elapsed: number): number {
    if (error instanceof Refused) {
      this.#settled.add(id);
      return 0;
    }
    // この 3 つは注文のせいではないので、数えない。
    if ([Busy, Lost, Unavailable].some((kind) => error instanceof kind)) return BACKOFF;
    this.#failures.set(id, (this.#failures.get(id) ?? 0) + 1);
    return Math.random() * (BACKOFF + 2 * elapsed); // 競合した相手が、計算を終えられる長さ
  }

  /** 最後のエラーを覚えて、ログに出す。期限の間際からのエラーと、直前と同じエラーは無視する。 */
  #note(message: string): void {
    if (until(this.#deadline) < PAUSE || message === this.#lastError) return;
    this.#lastError = message;
    console.warn(`ジョブ ${this.#args.name}: ${message}`);
  }
}

export type { Lease };

/** handle と work が受け取る。その中の並行する処理で共有してよい。 */
class Lease {
  readonly name;
  readonly holder = randomUUID();
  /** フェンシングトークン */
  token = 0;
  /** 保持できる期限。アプリケーションからは変えない */
  deadline;
  #lost = new AbortController();
  /** Lost になるか、処理が終わると中止される。fetch などに渡せる */
  readonly signal = this.#lost.signal;
  #db;
  #ttlMs;
  #renewed = performance.now(); // 期限は、リクエストを送る前から数える
  #renewError: unknown;

  constructor(db: Database, options: Options, deadline: number) {
    this.name = options.name;
    this.#db = db;
    this.#ttlMs = Math.round(options.ttlMs);
    this.deadline = deadline;
  }

  /** 続けてはいけなければ Lost を投げる。長い計算の区切りで呼ぶ。 */
  check(): void {
    if (until(this.deadline) === 0) this.#lose("保持できる時間(withinMs)を過ぎた");
    if (until(this.#at(STOP_AT)) === 0) {
      const cause = this.#renewError ?? "応答がないか、プロセスが止まっていた";
      this.#lose(`期限が近いのに、延長できていない(${cause})`);
    }
    this.signal.throwIfAborted();
  }

  /**
   * 主キーが key の行に、トークンを登録してから読む。
   * key は { warehouse: 1, sku: 'X' } のように書く。
   *
   * リース用の接続を使うので、コミット済みの値しか見えない。トランザクションを始める前に呼ぶ。
   */
  async read(table: string, key: Values): Promise<Row> {
    this.check();
    const target = { table, key: { ...key } };
    const values = await this.#select([this.#db.sql.register, READ], target);
    const seen = Number(values.fence_token);
    if (seen > this.token) {
      // まだ持ち主なら、登録したのは別の名前のリースである。次の取得で、そのトークンを追い越す。
      await this.#db.run([CATCH_UP], { ...this.#args, seen });
      this.#lose(`行のトークン ${seen} が、自分の ${this.token} より新しい`);
    }
    this.check();
    return { ...target, values: Object.freeze(values), lease: this };
  }

  /**
   * read した行が読んだときのままなら、呼び出し元のトランザクションの中で書き換える。
   *
   * tx は、BEGIN を送ったドライバーの接続で、ORM のオブジェクトは渡せない。コミットも
   * ロールバックもしないので、例外はトランザクションの外まで伝える。
   */
  async write(tx: Queryable, row: Row, changes: Values): Promise<void> {
    this.check();
    if (row?.lease !== this) throw new Refused("write には、同じリースで read した行を渡す");
    if ("version" in changes || "fence_token" in changes) {
      throw new Refused("write には、version と fence_token は指定しない");
    }
    if (!(await this.#db.isTransaction(tx))) {
      throw new Refused(`write には、トランザクションを始めた ${DRIVERS} の接続を渡す`);
    }
    const args = { ...this.#args, version: row.values.version };
    const bound = this.#db.bind(WRITE, args, row, changes);
    const { count } = await this.#db.execute(tx, bound).catch((error) => {
      throw explain(error) ?? error;
    });
    if (count === 0) throw await this.#whyUnwritten(row);
    // 書けたかもしれないので、やり直しを促す Conflict にはしない。
    if (count !== 1) throw new Refused(`更新した行の数が分からない。${DRIVERS} の接続を渡す`);
  }

  /** withLease の本体。アプリケーションからは呼ばない。 */
  async hold<T>(work: (lease: Lease) => Promise<T>): Promise<T> {
    try {
      // 応答を失ってリトライしても、holder で自分の取得だと分かる。
      const { rows } = await this.#db.run(
        [this.#db.sql.create, this.#db.sql.acquire, TOKEN],
        this.#args,
      );
      if (!rows[0]) throw new Busy(`リース ${this.name} には、ほかに持ち主がいる`);
      this.token = Number(rows[0].token);
      this.#keepRenewing().catch(ignore); // Lost で終わる
      this.check();
      return await held.run([...(held.getStore() ?? []), this], work, this);
    } finally {
      await this.#release(); // 応答のなかった取得も、成功していたかもしれない
    }
  }

  /** 文の :名前 に入る値。holder は、この取得に固有の ID である。 */
  get #args(): Values {
    return { name: this.name, holder: this.holder, ms: this.#ttlMs, token: this.token };
  }

  async #whyUnwritten(row: Row): Promise<LeaseError> {
    const { fence_token, version } = await this.#select([READ], row);
    if (Number(fence_token) !== this.token || version !== row.values.version) {
      return new Conflict(`${describe(row)}が、読んだあとで変わった`);
    }
    // ほかの誰も変えていないので、原因は呼び出し元のトランザクションにある。
    return new Refused(
      "同じ行を 2 回書いたか、read より先にトランザクションを始めた。明細は行ごとに合計する",
    );
  }

  async #select(statements: string[], target: Target): Promise<Values> {
    const [values, other] = (await this.#db.run(statements, this.#args, target)).rows;
    if (!values) throw new Missing(`${describe(target)}がない`);
    if (other) throw new Refused(`${describe(target)}は一意でない。主キーのカラムをすべて渡す`);
    if (values.fence_token == null || values.version == null) throw new Refused(ADD_COLUMNS);
    return values;
  }

  async #keepRenewing(): Promise<void> {
    for (;;) {
      const next = Math.min(this.#at(RENEW_AT), this.deadline);
      await pause(Math.max(until(next), PAUSE), this.signal);
      this.check();
      await this.#renew().catch((error) => {
        this.#renewError = error;
      });
    }
  }

  async #renew(): Promise<void> {
    const sent = performance.now();
    const limit = Math.min(LIMIT, until(this.#at(STOP_AT)));
    const { count } = await this.#db.run([this.#db.sql.renew], this.#args, undefined, limit);
    if (count !== 1) return this.#lose("延長を拒否された。失効したか、手で解放された");
    this.#renewed = sent;
    this.#renewError = undefined;
  }

  async #release(): Promise<void> {
    if (this.signal.aborted) console.warn(String(this.signal.reason));
    this.#lose("処理は、もう終わっている");
    this.deadline = Infinity; // 処理が残したタイマーから取る次のリースは、入れ子ではない
    await this.#db
      .run([RELEASE], this.#args)
      .catch((error) =>
        console.warn(`リース ${this.name} を解放できない。期限が来れば空く: ${error}`),
      );
  }

  /** 最後の延長から、TTL の ratio 倍が過ぎる時刻。 */
  #at(ratio: number): number {
    return this.#renewed + this.#ttlMs * ratio;
  }

  #lose(reason: string): void {
    this.#lost.abort(new Lost(`リース ${this.name}: ${reason}`));
  }
}

/** リース用のプール。2 つのドライバーの違いは、ここにだけある。 */
class Database {
  readonly sql;
  #pool;

  constructor(pool: any) {
    this.#pool = pool;
    this.sql = isPgPool(pool) ? POSTGRES : MYSQL;
    if (this.sql === POSTGRES) {
      pool.on("error", ignore); // pg は、使っていない接続の切断を誰も受けないと、プロセスを落とす
    } else if (!isMysqlPool(pool) || isMysqlCallbackApi(pool)) {
      throw new Refused(`Leases には、接続ではなく、${DRIVERS} のプールを渡す`);
    }
  }

  /** 1 文ずつコミットし、最後の結果を返す。2 回届いても、遅れて届いても害のない文だけを渡す。 */
  async run(statements: string[], args: Values, target?: Target, limit = LIMIT): Promise<Result> {
    const bound = statements.map((statement) => this.bind(statement, args, target));
    const deadline = performance.now() + limit;
    for (;;) {
      try {
        return await this.#send(bound, deadline);
      } catch (cause: any) {
        const known = explain(cause);
        if (known instanceof Refused) throw known;
        // リトライには、待つための PAUSE と、応答を受け取るための PAUSE を見込む。
        if (until(deadline) <= 2 * PAUSE) {
          const advice =
            "成否は分からない。サーバーが動いているか、接続の設定とロックを調べる。" +
            "read はトランザクションの前に呼ぶ";
          throw new Unavailable(`${advice}(${cause.message || cause.code})`, { cause });
        }
      }
      await sleep(PAUSE);
    }
  }

  /** 失敗した接続と、deadline までに応答しなかった接続は捨てる。 */
  async #send(bound: Bound[], deadline: number): Promise<Result> {
    const borrowing = this.sql === MYSQL ? this.#pool.getConnection() : this.#pool.connect();
    const db = await before<any>(deadline, borrowing).catch((error) => {
      // あきらめたあとで借りられた接続は、プールに返す。
      borrowing.then((late: any) => late.release(), ignore);
      throw error;
    });
    db.on("error", ignore);
    let result!: Result;
    try {
      for (const statement of bound) {
        result = await before(deadline, this.execute(db, statement));
        if (result.inTransaction) throw new Refused("リース用には、自動コミットの接続を渡す");
      }
    } catch (error) {
      if (this.sql === MYSQL) db.destroy();
      else db.release(true); // pg は、true を渡された接続をプールに戻さずに閉じる
      throw error;
    }
    db.off("error", ignore);
    db.release();
    return result;
  }

  async execute(db: any, bound: Bound): Promise<Result> {
    if (this.sql === MYSQL) {
      const [rows] = await db.execute(...bound);
      const inTransaction = (rows.serverStatus & MYSQL_IN_TRANSACTION) !== 0;
      return { rows, count: rows.affectedRows, inTransaction };
    }
    if (!db.getTransactionStatus) throw new Refused(`ドライバーは、${DRIVERS} にする`);
    const { rows, rowCount } = await db.query(...bound);
    const inTransaction = db.getTransactionStatus() === PG_IN_TRANSACTION;
    return { rows, count: rowCount, inTransaction };
  }

  /** トランザクションの外では write だけがコミットされるので、確かめられない相手も拒否する。 */
  async isTransaction(tx: any): Promise<boolean> {
    if (this.sql === POSTGRES) {
      return [PG_IN_TRANSACTION, PG_IN_FAILED_TRANSACTION].includes(tx?.getTransactionStatus?.());
    }
    if (!tx?.beginTransaction || isMysqlCallbackApi(tx) || isMysqlPool(tx)) return false;
    // 状態は応答に載って届くので、何もしない文を送る。
    const status = (await tx.query("DO 0"))?.[0]?.serverStatus;
    if (!Number.isInteger(status)) return false;
    // 自動コミットでなければ、次の文がトランザクションを始める。
    return (status & MYSQL_IN_TRANSACTION) !== 0 || (status & MYSQL_AUTOCOMMIT) === 0;
  }

  /** 文に識別子を埋め、:名前 をプレースホルダーと値の並びにする。 */
  bind(statement: string, args: Values, target?: Target, changes: Values = {}): Bound {
    const values = { ...args }; // #fill が値を足すので、呼び出し元とは共有しない
    const filled = target ? this.#fill(statement, values, target, changes) : statement;
    const params: unknown[] = [];
    const sql = filled.replace(/:(\w+)/g, (_, name) => {
      if (values[name] === undefined) throw new Refused("undefined は渡せない。null にする");
      params.push(values[name]);
      return this.sql === MYSQL ? "?" : `$${params.length}`;
    });
    return [sql, params];
  }

  /** {table}、{key}、{changes} を埋めた文を返す。カラムの値は values に足す。 */
  #fill(statement: string, values: Values, target: Target, changes: Values): string {
    const conditions = this.#addTerms(target.key, values);
    if (conditions.length === 0) throw new Refused("read には、主キーのカラムと値を渡す");
    const assignments = this.#addTerms(changes, values);
    // WRITE では後ろに version の代入が続くので、どの代入もコンマで終える。
    const set = assignments.map((term) => `${term},`).join(" ");
    return statement
      .replace("{table}", this.#quote(target.table))
      .replace("{key}", conditions.join(" AND "))
      .replace("{changes}", set);
  }

  /** カラムの値を values に足し、それを指す「カラム = :名前」の項を返す。 */
  #addTerms(columns: Values, values: Values): string[] {
    const terms: string[] = [];
    for (const [column, value] of Object.entries(columns)) {
      const name = `v${Object.keys(values).length}`; // values は 1 つずつ増えるので、重ならない
      values[name] = value;
      terms.push(`${this.#quote(column)} = :${name}`);
    }
    return terms;
  }

  #quote(name: string): string {
    if (!/^\w+(\.\w+)?$/.test(name)) {
      throw new Refused(`${name} は、テーブルやカラムの名前に使えない`);
    }
    return name.replace(/\w+/g, (part) => this.sql.quote + part + this.sql.quote);
  }
}

// ドライバーを import しないので、渡されたものの種類は、特有のプロパティで見分ける。

function isPgPool(db: object): boolean {
  return "totalCount" in db;
}

function isMysqlPool(db: object): boolean {
  return "getConnection" in db;
}

/** mysql2 のコールバック形式のプールと接続には、mysql2/promise に変換する promise() がある。 */
function isMysqlCallbackApi(db: object): boolean {
  return "promise" in db;
}

/** ドライバーのエラーを、このファイルのエラーにする。知らないものには undefined を返す。 */
function explain(cause: any): LeaseError | undefined {
  if (cause instanceof Refused) return cause;
  for (const [codes, Kind, advice] of ERRORS) {
    if (codes.includes(cause.errno ?? cause.code)) {
      return new Kind(`${advice}(${cause.message})`, { cause });
    }
  }
}

/** task を deadline まで待つ。過ぎても task は止まらない。 */
function before<T>(deadline: number, task: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error("応答がない")), Math.ceil(until(deadline)) + 1);
    task.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** ms だけ待つ。signal が中止されたら、例外を投げずにすぐ戻る。 */
function pause(ms: number, signal: AbortSignal): Promise<void> {
  return sleep(ms, undefined, { signal }).catch(ignore);
}

function until(time: number): number {
  return Math.max(time - performance.now(), 0);
}

function describe({ table, key }: Target): string {
  return `${table} の ${Object.values(key)} の行`;
}

function ignore() {}
