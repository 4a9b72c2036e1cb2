// ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。

import type { Io, Order } from "./track.ts";

/** ワーカーから見たリース。 */
type Lease = {
  name: string;
  token: number;
  /** 自分の時計でこの時刻までなら、サーバーでもまだ失効していない */
  deadline: number;
};

/** 注文を 1 件処理する。拒否されたら、取得からやり直す。 */
export async function run(io: Io, worker: string, order: Order) {
  while (true) {
    // 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
    const name = await io.unique(worker);
    const lease = await acquire(io, name);
    const isDone = await process(io, lease, order);
    await io.ask({ kind: "RELEASE", name, token: lease.token });
    if (isDone) return;
    await io.sleep(100);
  }
}

/** 書き込みが受理されたら、出荷して true を返す。 */
async function process(io: Io, lease: Lease, order: Order) {
  const { token } = lease;
  const read = await io.ask({ kind: "REGISTER", token });
  if (read?.kind !== "VALUE") return false;
  for (let box = 0; box < order.boxes; box++) {
    if (!(await keep(io, lease, order.inspection))) return false;
    await io.inspect();
  }
  const value = Math.max(read.value - order.quantity, 0);
  const reply = await io.ask({
    kind: "APPLY",
    token,
    value,
    order: order.id,
  });
  if (reply?.kind !== "OK") return false;
  // 反映済みの注文でも出荷を依頼する。前のワーカーは、出荷の前に落ちたかもしれない。
  while (!(await io.ship(order.quantity, order.id))) {
    await io.sleep(100);
  }
  return true;
}

/** 取得できるまで、少し待ってはやり直す。 */
async function acquire(io: Io, name: string) {
  while (true) {
    const asked = await io.now();
    const reply = await io.ask({ kind: "ACQUIRE", name });
    if (
      reply?.kind === "GRANTED" ||
      // 前に送った取得が成功していて、その応答だけが失われた。
      (reply?.kind === "BUSY" && reply.holder === name)
    ) {
      const { token, left } = reply;
      return { name, token, deadline: deadline(asked, left) };
    }
    await io.sleep(100);
  }
}

/** リースがあと needed は続くようにする。できなければ false を返す。 */
async function keep(io: Io, lease: Lease, needed: number) {
  const asked = await io.now();
  if (asked + needed <= lease.deadline) return true;
  const { name, token } = lease;
  const reply = await io.ask({ kind: "RENEW", name, token });
  if (reply?.kind === "GRANTED") {
    lease.deadline = deadline(asked, reply.left);
  }
  // 応答を待つ間にも時間は過ぎたので、時計を読み直す。
  return (await io.now()) + needed <= lease.deadline;
}

/** リクエストを送る前の時刻 asked から数え、時計の遅れに備えて 2 割を引く。 */
function deadline(asked: number, left: number) {
  return asked + Math.floor((left * 8) / 10);
}
