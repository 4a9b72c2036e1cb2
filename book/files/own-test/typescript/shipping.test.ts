import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { Redis } from "ioredis";
import pg from "pg";
import { pause, start } from "./pausing.ts";
import { ship } from "./shipping.ts";

const { RACE_DATABASE_URL, RACE_REDIS_URL } = process.env;
assert.ok(RACE_DATABASE_URL, "RACE_DATABASE_URL にテスト用の接続先を入れる");
assert.ok(RACE_REDIS_URL, "RACE_REDIS_URL にテスト用の接続先を入れる");
const TOTALS = `SELECT stock,
  (SELECT sum(quantity)::int FROM demo_shipments) AS shipped FROM demo_items`;

function pauseAtWrite(t: TestContext) {
  const { query } = pg.Client.prototype;
  t.mock.method(pg.Client.prototype, "query", function (this: unknown, ...args: any[]) {
    const send = () => Reflect.apply(query, this, args);
    const isWrite = /^update.*stock"? *=/is.test(args[0].text ?? args[0]);
    return isWrite ? pause().then(send) : send();
  });
}

async function connect(t: TestContext) {
  const db = new pg.Client(RACE_DATABASE_URL);
  await db.connect();
  t.after(() => db.end());
  return db;
}

for (const first of ["B", "A"]) {
  test(`持ち主が止まり、${first} が先に書く`, { timeout: 90_000 }, async (t) => {
    const cache = new Redis(RACE_REDIS_URL);
    t.after(() => cache.disconnect());
    const db = await connect(t);
    await db.query(readFileSync("schema.sql", "utf8"));
    await cache.del("mutex:demo:42"); // mutex: は、ライブラリがつける
    pauseAtWrite(t);
    const order = async (quantity: number) => ship(await connect(t), cache, quantity);

    const a = await start(() => order(3));
    assert.ok(a.isPaused, "A が書き込みの直前まで来ない");
    assert.ok(await cache.del("mutex:demo:42"), "ロックのキーがない");
    const b = await start(() => order(5));
    for (const worker of first === "B" ? [b, a] : [a, b]) await worker.resume();
    await Promise.all([a.finish(), b.finish()]);

    const [{ stock, shipped }] = (await db.query(TOTALS)).rows;
    assert.ok(shipped, "何も出荷されていない");
    assert.equal(stock, 100 - shipped, `${shipped} 個出荷して、在庫が ${stock}`);
  });
}
