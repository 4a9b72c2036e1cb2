// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

import type { Io, Order } from "./track.ts";

/** 注文を 1 件処理する。 */
export async function run(io: Io, name: string, order: Order) {
  const token = await acquire(io, name);
  const read = await io.ask({ kind: "READ" });
  if (read?.kind === "VALUE") {
    for (let box = 0; box < order.boxes; box++) {
      await io.inspect();
    }
    const value = Math.max(read.value - order.quantity, 0);
    await io.ask({ kind: "WRITE", token, value });
    await io.ship(order.quantity);
  }
  await io.ask({ kind: "RELEASE", name, token });
}

/** 取得できるまで、少し待ってはやり直す。 */
async function acquire(io: Io, name: string) {
  while (true) {
    const reply = await io.ask({ kind: "ACQUIRE", name });
    if (reply?.kind === "GRANTED") return reply.token;
    await io.sleep(100);
  }
}
