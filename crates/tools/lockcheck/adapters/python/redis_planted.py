"""SET NX PX で取得し、値を比べてから延長、解放するロック。引数で、よくある誤りを 1 つ入れる。"""
import sys
import uuid

import redis

from protocol import NAME, TTL_MS, address, serve

IF_MINE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "
client = redis.Redis(*address())
client.ping()


class Right:
    owner = b""

    def acquire(self, _wait):
        value = uuid.uuid4().hex.encode()
        if not self.take(value):
            return False
        self.owner = value
        return True

    def take(self, value):
        return client.set(NAME, value, nx=True, px=TTL_MS)

    def renew(self):
        return client.eval(IF_MINE + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])", 1, NAME, self.owner, TTL_MS)

    def release(self):
        return client.eval(IF_MINE + "return redis.call('DEL', KEYS[1])", 1, NAME, self.owner)


class SetnxExpire(Right):
    def take(self, value):
        return client.setnx(NAME, value) and client.pexpire(NAME, TTL_MS)


class Del(Right):
    def release(self):
        return self.owner and client.delete(NAME)


class GetDel(Right):
    def release(self):
        return client.get(NAME) == self.owner and client.delete(NAME)


class BareExpire(Right):
    def renew(self):
        return self.owner and client.pexpire(NAME, TTL_MS)


lock = {"right": Right, "setnx-expire": SetnxExpire, "del": Del, "get-del": GetDel, "bare-expire": BareExpire}[sys.argv[1]]()
serve({"acquire": lock.acquire, "renew": lock.renew, "release": lock.release}, kind="lease")
