import secrets
from pathlib import Path

SCRIPTS = {it.stem: it.read_text("utf-8")
           for it in Path(__file__).parent.glob("*.lua")}


class Stock:
    def __init__(self, client, name, ttl_ms):
        self.client, self.ttl_ms = client, ttl_ms
        self.lock, self.tokens, self.data = (
            f"{{{name}}}:{it}" for it in ("lock", "tokens", "data"))
        self.random, self.token = "", 0

    def run(self, script, keys, *args):
        return self.client.eval(SCRIPTS[script], len(keys), *keys, *args)

    def acquire(self):
        random = secrets.token_hex(16)  # 取得のたびに作り直す
        keys = [self.lock, self.tokens]
        token = self.run("acquire", keys, random, self.ttl_ms)
        if token is not None:
            self.random, self.token = random, token
        return token

    def renew(self):
        return self.run("extend", [self.lock], self.random, self.ttl_ms) == 1

    def release(self):
        return self.run("release", [self.lock], self.random) == 1

    def read(self):
        amount = self.run("register", [self.data], self.token)
        return None if amount is None else int(amount)

    def write(self, amount):
        return self.run("write", [self.data], self.token, amount) == 1
