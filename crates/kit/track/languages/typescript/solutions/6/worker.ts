// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

import type { Io, Order } from "./track.ts";

/** 注文を 1 件処理する。拒否されたら、取得からやり直す。 */
export async function run(io: Io, worker: string, order: Order) {
  while (true) {
    // 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
    const name = await io.unique(worker);
    const token = await acquire(io, name);
    const isDone = await process(io, token, order);
    await io.ask({ kind: "RELEASE", name, token });
    if (isDone) return;
    await io.sleep(100);
  }
}

/** 書き込みが受理されたら、出荷して true を返す。 */
async function process(io: Io, token: number, order: Order) {
  const read = await io.ask({ kind: "REGISTER", token });
  if (read?.kind !== "VALUE") return false;
  for (let box = 0; box < order.boxes; box++) {
    await io.inspect();
  }
  const value = Math.max(read.value - order.quantity, 0);
  const reply = await io.ask({ kind: "WRITE", token, value });
  if (reply?.kind !== "OK") return false;
  await io.ship(order.quantity);
  return true;
}

/** 取得できるまで、少し待ってはやり直す。 */
async function acquire(io: Io, name: string) {
  while (true) {
    const reply = await io.ask({ kind: "ACQUIRE", name });
    if (reply?.kind === "GRANTED") return reply.token;
    // 前に送った取得が成功していて、その応答だけが失われた。
    if (reply?.kind === "BUSY" && reply.holder === name) {
      return reply.token;
    }
    await io.sleep(100);
  }
}
