"""隣の Lua スクリプトで、リースと、トークンで守る在庫を操作する。"""

import secrets
from collections import namedtuple
from pathlib import Path

HERE = Path(__file__).parent
SCRIPTS = {path.stem: path.read_text("utf-8") for path in HERE.glob("[a-z]*.lua")}
Lease = namedtuple("Lease", "random token")


class Stock:
    def __init__(self, client, name, ttl_ms):
        self.client = client
        self.ttl_ms = ttl_ms
        tag = "{" + name + "}"  # Cluster でも、3 つのキーを同じスロットに置く
        self.lock = tag + ":lock"
        self.tokens = tag + ":tokens"
        self.data = tag + ":data"

    def run(self, script, keys, *args):
        return self.client.eval(SCRIPTS[script], len(keys), *keys, *args)

    def acquire(self):
        random = secrets.token_hex(16)  # 取得のたびに作り直す
        keys = [self.lock, self.tokens]
        token = self.run("acquire", keys, random, self.ttl_ms)
        return None if token is None else Lease(random, token)

    def renew(self, lease):
        return self.run("extend", [self.lock], lease.random, self.ttl_ms) == 1

    def release(self, lease):
        return self.run("release", [self.lock], lease.random) == 1

    def read(self, lease):
        amount = self.run("register", [self.data], lease.token)
        return None if amount is None else int(amount)

    def write(self, lease, amount):
        return self.run("write", [self.data], lease.token, amount) == 1
