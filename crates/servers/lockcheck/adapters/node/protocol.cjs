// Node のアダプターに共通の、lockcheck とのやり取り。
// ライブラリはソースの外に入れて NODE_PATH で探すので、それが効く CommonJS で書く。
const { createInterface } = require("node:readline");

const send = (message) => console.log(JSON.stringify(message));

exports.NAME = process.env.LOCK_NAME;
exports.TTL_MS = Number(process.env.LOCK_TTL_MS);

/** ライブラリから喪失を知らされたら呼ぶ。 */
exports.lost = () => send({ ev: "lost" });

/** 入っているパッケージの、名前とバージョン。 */
exports.library = (alias) => {
  const { readFileSync } = require("node:fs");
  const { name, version } = JSON.parse(
    readFileSync(`${process.env.NODE_PATH}/${alias}/package.json`),
  );
  return `${name} ${version.replace(/^v/, "")}`;
};

/** LOCK_ADDRS のすべての Redis に、ioredis の既定の設定で接続する。 */
exports.connectRedis = async () => {
  const Redis = require("ioredis");
  const clients = process.env.LOCK_ADDRS.split(",").map(
    (address) => new Redis(`redis://${address}`),
  );
  await Promise.all(clients.map((client) => client.ping()));
  return clients;
};

/**
 * 標準入力が終わるまで、操作を実行する。operations の関数は、できたら真を、拒否されたら偽を返す。
 * acquire は、待つミリ秒と、取り消しを知らせる AbortSignal を受け取る。
 */
exports.serve = (operations, { can = [], ...ready }) => {
  const pending = new Map();
  const optional = Object.keys(operations).filter(
    (name) => name !== "acquire" && name !== "release",
  );
  send({ ev: "ready", v: 1, can: [...can, ...optional], ...ready });
  const input = createInterface({ input: process.stdin });
  input.on("close", () => process.exit());
  input.on("line", async (line) => {
    const { id, op, of, wait_ms = 0 } = JSON.parse(line);
    if (op === "cancel") {
      pending.get(of)?.abort();
      return send({ id, r: pending.has(of) ? "yes" : "no" });
    }
    const controller = new AbortController();
    pending.set(id, controller);
    try {
      send({ id, r: (await operations[op](wait_ms, controller.signal)) ? "yes" : "no" });
    } catch (error) {
      send({ id, r: error === controller.signal.reason ? "no" : "unknown", msg: String(error) });
    }
    pending.delete(id);
  });
};
