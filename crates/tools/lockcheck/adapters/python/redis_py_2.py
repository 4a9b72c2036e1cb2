"""redis-py 2 の Lock。引数 no-lua を渡すと、Lua のないサーバーで選ばれる実装を使う(2.10)。"""
import sys

import redis

from protocol import NAME, TTL, address, serve, unless_raised

client = redis.StrictRedis(*address())
client.ping()
options = {"lock_class": redis.lock.Lock} if sys.argv[1:] == ["no-lua"] else {}
lock = client.lock(NAME, timeout=TTL, **options)

serve(
    {"acquire": lambda _wait: lock.acquire(blocking=False), "release": unless_raised(lock.release)},
    library=f"redis-py {redis.__version__}",
    kind="lease",
    # 2.9 は ValueError を、2.10 はそれを継承した LockError を投げる。
    refusals=ValueError,
)
