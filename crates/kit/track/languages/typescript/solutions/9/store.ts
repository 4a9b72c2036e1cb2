// 在庫のストア。古いトークンを拒否し、同じ注文は 1 回だけ反映する。

import { INITIAL_STOCK } from "./track.ts";
import type { Disk, Reply, Request } from "./track.ts";

/** 1 つの商品の在庫。 */
export class Store {
  stock = INITIAL_STOCK;
  /** これまでに受理したか登録した、いちばん大きいトークン */
  max = 0;
  /** 反映した注文の ID。どれも 1 以上である */
  applied = new Set<number>();
  disk: Disk;

  /** disk の記録の続きから始める。 */
  constructor(disk: Disk) {
    this.disk = disk;
    // 記録は、在庫とトークンである。注文を反映したときは、その ID が続く。
    for (const record of disk.records()) {
      if (record.length >= 2) [this.stock, this.max] = record;
      if (record.length === 3) this.applied.add(record[2]);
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
        return this.write(request.token, request.value, request.order);
    }
    return { kind: "ERROR" };
  }

  register(token: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.save();
    return { kind: "VALUE", value: this.stock };
  }

  write(token: number, value: number, order?: number): Reply {
    if (order && this.applied.has(order)) return { kind: "OK" };
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.stock = value;
    if (order) this.applied.add(order);
    this.save(order);
    return { kind: "OK" };
  }

  /** 在庫、トークン、注文の ID は 1 件の記録にする。分けると、一部だけが残る。 */
  save(order?: number) {
    const record = [this.stock, this.max];
    if (order) record.push(order);
    this.disk.append(record);
    this.disk.sync();
  }
}
