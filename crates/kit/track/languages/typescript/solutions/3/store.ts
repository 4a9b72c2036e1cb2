// 在庫のストア。届いた書き込みを、すべて受理する。

import { INITIAL_STOCK } from "./track.ts";
import type { Disk, Reply, Request } from "./track.ts";

/** 1 つの商品の在庫。 */
export class Store {
  stock = INITIAL_STOCK;

  /** まだ誰も書いていないストアを作る。 */
  constructor(disk: Disk) {}

  /** リクエストを 1 つ処理する。 */
  handle(request: Request): Reply {
    switch (request.kind) {
      case "READ":
        return { kind: "VALUE", value: this.stock };
      case "WRITE":
        return this.write(request.value);
    }
    return { kind: "ERROR" };
  }

  write(value: number): Reply {
    this.stock = value;
    return { kind: "OK" };
  }
}
