// lockcheck のアダプター。標準入力の 1 行が 1 つの操作で、結果を標準出力に 1 行で返す。
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import Redis from "ioredis";

const { LOCK_ADDRS, LOCK_NAME, LOCK_TTL_MS } = process.env;

// ---- ここから、自分のロックに書き換える。できたら真を、断られたら偽を返す ----
const client = new Redis(`redis://${LOCK_ADDRS.split(",")[0]}`);
await client.ping(); // ready を返す前に接続しておく。
const IF_MINE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end";
let owner = "";
const lock = {
  async acquire() {
    const value = randomUUID();
    if (!(await client.set(LOCK_NAME, value, "PX", LOCK_TTL_MS, "NX"))) return false;
    owner = value;
    return true;
  },
  renew: () => client.eval(`${IF_MINE} return redis.call('PEXPIRE', KEYS[1], ARGV[2])`, 1, LOCK_NAME, owner, LOCK_TTL_MS),
  release: () => client.eval(`${IF_MINE} return redis.call('DEL', KEYS[1])`, 1, LOCK_NAME, owner),
};
// ---- ここまで ----

const send = (message) => console.log(JSON.stringify(message));
send({ ev: "ready", v: 1, kind: "lease", can: ["renew"] });
for await (const line of createInterface({ input: process.stdin })) {
  const { id, op } = JSON.parse(line);
  try {
    send({ id, r: (await lock[op]()) ? "yes" : "no" });
  } catch (error) {
    send({ id, r: "unknown", msg: String(error) }); // サーバーが実行したかどうかは分からない。
  }
}
process.exit();
