// 在庫のストア。古いトークンの登録と書き込みを拒否する。

import { INITIAL_STOCK } from "./track.ts";
import type { Disk, Reply, Request } from "./track.ts";

/** 1 つの商品の在庫。 */
export class Store {
  stock = INITIAL_STOCK;
  /** これまでに受理したか登録した、いちばん大きいトークン */
  max = 0;

  /** まだ誰も書いていないストアを作る。 */
  constructor(disk: Disk) {}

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
    return { kind: "VALUE", value: this.stock };
  }

  write(token: number, value: number): Reply {
    if (token < this.max) return { kind: "STALE", max: this.max };
    this.max = token;
    this.stock = value;
    return { kind: "OK" };
  }
}
