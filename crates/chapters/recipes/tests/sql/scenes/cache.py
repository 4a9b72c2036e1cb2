"""作り直しの途中と、値のないときに届いたリクエストが、受け取る値を出力する。"""

import sys
import time

import redis
from cache import cached

client = redis.Redis("127.0.0.1", int(sys.argv[1]), decode_responses=True)


def another_request():
    print(cached(client, "k", lambda: "again"), end=" ")


def compute():
    client.persist("k:lock")  # マシンが遅くても、途中で失効させない
    another_request()
    return "new"


client.flushall()
client.set("k", "old")
print(cached(client, "k", compute), end=" ")

# 古い値がなければ、持ち主が書くまで待つ。
client.delete("k")
time.sleep = lambda _: client.set("k", "new")
another_request()

# 新しい値は、リースが空いていても作り直さない。
client.delete("k:lock")
client.set("k", "new", ex=3600)
another_request()
