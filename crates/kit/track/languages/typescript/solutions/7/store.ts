// 在庫のストア。古いトークンの登録と書き込みを拒否する。

import { INITIAL_STOCK } from "./track.ts";
import type { Disk, Reply, Request } from "./track.ts";

/** 1 つの商品の在庫。 */
export class Store {
  stock = INITIAL_STOCK;
  /** これまでに受理したか登録した、いちばん大きいトークン */
  max = 0;
  disk: Disk;

  /** disk の記録の続きから始める。 */
  constructor(disk: Disk) {
    this.disk = disk;
    // 記録は、在庫とトークンである。最後の記録が、いまの状態になる。
    for (const record of disk.records()) {
      if (record.length >= 2) [this.stock, this.max] = record;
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
    }
    return { kind: "ERROR" };
  }

  register(token: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.save();
    return { kind: "VALUE", value: this.stock };
  }

  write(token: number, value: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.stock = value;
    this.save();
    return { kind: "OK" };
  }

  /** 在庫とトークンは 1 件の記録にする。分けると、片方だけが残ることがある。 */
  save() {
    this.disk.append([this.stock, this.max]);
    this.disk.sync();
  }
}
