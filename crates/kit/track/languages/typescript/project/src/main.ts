// 3 つのファイルを、1 つのプログラムにまとめる。このファイルは、書き換えなくてよい。

import { main } from "./track.ts";
import { Lock } from "./lock.ts";
import { Store } from "./store.ts";
import { run } from "./worker.ts";

main({
  lock(ttl, disk) {
    const lock = new Lock(ttl, disk);
    return (now, request) => lock.handle(now, request);
  },
  store(disk) {
    const store = new Store(disk);
    return (_, request) => store.handle(request);
  },
  run,
});
