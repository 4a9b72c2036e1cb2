// ロックサーバー。ロックを期限つきで貸し、貸すたびに大きくなるトークンを渡す。

import type { Disk, Reply, Request } from "./track.ts";

/** 貸し出し中のリース。expiry ちょうどには、もう失効している。 */
type Lease = { holder: string; token: number; expiry: number };

/** 1 つのロック。 */
export class Lock {
  ttl: number;
  lastToken = 0;
  lease: Lease | null = null;
  /** この時刻までは、再起動の前に貸したリースが残っているおそれがある */
  ready = 0;
  disk: Disk;

  /** リース期間が ttl のロックを、disk の記録の続きから始める。 */
  constructor(ttl: number, disk: Disk) {
    this.ttl = ttl;
    this.disk = disk;
    // 記録は、トークンと、それを渡したときのリース期間である。
    // 時計は起動したときに 0 から始まるので、その期間が、そのまま待ち終える時刻になる。
    // 長さの違う記録は、別の形で保存する答えが残したものなので、読まない。
    for (const record of disk.records()) {
      if (record.length === 2) [this.lastToken, this.ready] = record;
    }
  }

  /** 時刻 now に届いたリクエストを処理する。 */
  handle(now: number, request: Request): Reply {
    if (this.lease && now >= this.lease.expiry) this.lease = null;
    switch (request.kind) {
      case "ACQUIRE":
        return this.acquire(now, request.name);
      case "RENEW":
        return this.renew(now, request.name, request.token);
      case "RELEASE":
        return this.release(request.name, request.token);
    }
    return { kind: "ERROR" };
  }

  acquire(now: number, name: string): Reply {
    if (now < this.ready) return { kind: "REFUSED" };
    if (this.lease) {
      const { holder, token, expiry } = this.lease;
      return { kind: "BUSY", holder, token, left: expiry - now };
    }
    this.lastToken += 1;
    // 応答より先にディスクに届けないと、同じトークンを 2 回渡しかねない。
    this.disk.append([this.lastToken, this.ttl]);
    this.disk.sync();
    return this.grant(now, name);
  }

  grant(now: number, holder: string): Reply {
    const token = this.lastToken;
    this.lease = { holder, token, expiry: now + this.ttl };
    return { kind: "GRANTED", token, left: this.ttl };
  }

  renew(now: number, name: string, token: number): Reply {
    if (!this.isHeldBy(name, token)) return { kind: "REFUSED" };
    return this.grant(now, name);
  }

  release(name: string, token: number): Reply {
    if (!this.isHeldBy(name, token)) return { kind: "REFUSED" };
    this.lease = null;
    return { kind: "OK" };
  }

  isHeldBy(name: string, token: number) {
    return this.lease?.holder === name && this.lease.token === token;
  }
}
