"""redis-py 2 の Lock。延長も問い合わせもない。"""

import redis

from protocol import NAME, TTL, address, serve, unless_raised

lock = redis.Redis(*address()).lock(NAME, timeout=TTL)

serve(
    {"acquire": lambda _: lock.acquire(blocking=False), "release": unless_raised(lock.release)},
    kind="lease",
)
