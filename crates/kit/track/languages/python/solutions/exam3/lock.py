"""ロックサーバー。ロックを期限つきで貸し、貸すたびに大きくなるトークンを渡す。"""

from dataclasses import dataclass

from track import *

# 1 回の fsync で予約するトークンの数。
BLOCK = 100


@dataclass
class Lease:
    """貸し出し中のリース。expiry ちょうどには、もう失効している。"""

    holder: str
    token: int
    expiry: int


class Lock:
    """1 つのロック。"""

    def __init__(self, ttl, disk):
        """リース期間が ttl のロックを、disk の記録の続きから始める。"""
        self.ttl = ttl
        self.disk = disk
        self.last_token = 0
        # この時刻までは、再起動の前に貸したリースが残っているおそれがある。
        self.ready = 0
        # 記録は、予約したトークンの上限と、そのときのリース期間である。
        # 最後の記録を使う。時計は起動したときに 0 から始まるので、
        # その期間が、そのまま待ち終える時刻になる。
        # 長さの違う記録は、別の形で保存する答えが残したものなので、読まない。
        for record in disk.records():
            if len(record) == 2:
                self.last_token, self.ready = record
        # ディスクに残した上限。再起動したら、使い残しは捨てて、この先から渡す。
        self.reserved = self.last_token
        self.lease = None

    def handle(self, now, request):
        """時刻 now に届いたリクエストを処理する。"""
        if self.lease and now >= self.lease.expiry:
            self.lease = None
        match request:
            case Acquire(name):
                return self.acquire(now, name)
            case Renew(name, token):
                return self.renew(now, name, token)
            case Release(name, token):
                return self.release(name, token)
        return Error()

    def acquire(self, now, name):
        if now < self.ready:
            return Refused()
        if lease := self.lease:
            return Busy(lease.holder, lease.token, lease.expiry - now)
        self.last_token += 1
        # 再起動のあとの最初の取得は必ずここを通るので、
        # 新しいリース期間も、貸す前に残る。
        if self.last_token > self.reserved:
            self.reserved += BLOCK
            self.disk.append([self.reserved, self.ttl])
            self.disk.sync()
        return self.grant(now, name)

    def grant(self, now, name):
        self.lease = Lease(name, self.last_token, now + self.ttl)
        return Granted(self.last_token, self.ttl)

    def renew(self, now, name, token):
        if not self.is_held_by(name, token):
            return Refused()
        return self.grant(now, name)

    def release(self, name, token):
        if not self.is_held_by(name, token):
            return Refused()
        self.lease = None
        return Ok()

    def is_held_by(self, name, token):
        lease = self.lease
        return lease and lease.holder == name and lease.token == token
