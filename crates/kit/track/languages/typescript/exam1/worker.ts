// 修了課題 1 で誤りを探す、同僚のワーカー。注文はどれも 1 箱なので、リースは延長しない。

import type { Io, Order } from "./track.ts";

// ANCHOR: worker
export async function run(io: Io, worker: string, order: Order) {
  while (true) {
    const name = await io.unique(worker);
    const reply = await io.ask({ kind: "ACQUIRE", name });
    if (reply?.kind === "GRANTED") {
      const isDone = await process(io, reply.token, order);
      await io.ask({ kind: "RELEASE", name, token: reply.token });
      if (isDone) return;
    }
    await io.sleep(100);
  }
}

async function process(io: Io, token: number, order: Order) {
  const read = await io.ask({ kind: "REGISTER", token });
  if (read?.kind !== "VALUE") return false;
  await io.inspect();
  const value = Math.max(read.value - order.quantity, 0);
  const reply = await io.ask({
    kind: "APPLY",
    token,
    value,
    order: order.id,
  });
  let isApplied = reply?.kind === "OK";
  if (reply === null) {
    const check = await io.ask({ kind: "READ" });
    isApplied = check?.kind === "VALUE" && check.value === value;
  }
  if (!isApplied) return false;
  while (!(await io.ship(order.quantity, order.id))) {
    await io.sleep(100);
  }
  return true;
}
// ANCHOR_END: worker
