// 在庫のストア。古いトークンを拒否し、注文を引き受けるかキャンセルするかを 1 回だけ決める。

import { INITIAL_STOCK } from "./track.ts";
import type { Disk, Reply, Request } from "./track.ts";

/** 1 つの商品の在庫。 */
export class Store {
  stock = INITIAL_STOCK;
  /** これまでに受理したか登録した、いちばん大きいトークン */
  max = 0;
  /** 注文の ID と、それを引き受けたか。ID はどれも 1 以上である */
  decided = new Map<number, boolean>();
  disk: Disk;

  /** disk の記録の続きから始める。 */
  constructor(disk: Disk) {
    this.disk = disk;
    // 記録は、在庫とトークンである。注文を決めたときは、その ID と、
    // 決定(引き受けたなら 1、キャンセルしたなら 0)が続く。
    for (const record of disk.records()) {
      if (record.length >= 2) [this.stock, this.max] = record;
      if (record.length === 4) this.decided.set(record[2], record[3] === 1);
    }
  }

  /** リクエストを 1 つ処理する。 */
  handle(request: Request): Reply {
    switch (request.kind) {
      case "READ":
        return { kind: "VALUE", value: this.stock };
      case "WRITE":
        return this.write(request.token, request.value);
      case "REGISTER":
        return this.register(request.token);
      case "APPLY":
        return this.apply(request.token, request.value, request.order);
    }
    return { kind: "ERROR" };
  }

  register(token: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.save();
    return { kind: "VALUE", value: this.stock };
  }

  /**
   * 在庫を変えない APPLY は、注文をキャンセルする。
   * もう決めた注文には、何が届いても同じ決定を返す。
   */
  apply(token: number, value: number, order: number): Reply {
    if (!this.decided.has(order)) {
      if (token < this.max) return { kind: "STALE", max: this.max };
      // write は在庫を書き換え、決定も一緒に保存するので、その前に決める。
      // トークンは上で確かめたので、write が拒否することはない。
      this.decided.set(order, value !== this.stock);
      this.write(token, value, order);
    }
    return { kind: this.decided.get(order) ? "OK" : "REFUSED" };
  }

  write(token: number, value: number, order?: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.stock = value;
    this.save(order);
    return { kind: "OK" };
  }

  /** 在庫、トークン、注文の決定は 1 件の記録にする。分けると、一部だけが残る。 */
  save(order?: number) {
    const record = [this.stock, this.max];
    if (order) record.push(order, Number(this.decided.get(order)));
    this.disk.append(record);
    this.disk.sync();
  }
}
