"""sherlock の RedisLock。"""
from importlib.metadata import version
from math import ceil

import redis
import sherlock

from protocol import NAME, TTL, address, serve, unless_raised

client = redis.StrictRedis(*address())
client.ping()
lock = sherlock.RedisLock(NAME, client=client, expire=ceil(TTL))

serve(
    {
        "acquire": lambda _wait: lock.acquire(blocking=False),
        "release": unless_raised(lock.release),
        "renew": lock.renew,
    },
    library=f"sherlock {version('sherlock')}",
    kind="lease",
    ttl_ms=ceil(TTL) * 1000,
    refusals=sherlock.LockException,
)
