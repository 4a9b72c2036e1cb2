"""python-redis-lock の Lock を、自動延長(auto_renewal)つきで使う。"""

from math import ceil

import redis
import redis_lock

from protocol import NAME, TTL, address, serve, unless_raised

client = redis.StrictRedis(*address())
client.ping()
# 期限も待ち時間も、整数の秒でしか渡せない。
lock = redis_lock.Lock(client, NAME, expire=ceil(TTL), auto_renewal=True)

serve(
    {
        "acquire": lambda wait: lock.acquire(blocking=wait > 0, timeout=ceil(wait) or None),
        "release": unless_raised(lock.release),
        "check": lambda: lock.get_owner_id() == lock.id,
    },
    library=f"python-redis-lock {redis_lock.__version__}",
    kind="auto",
    ttl_ms=ceil(TTL) * 1000,
    can=["wait"],
    refusals=(redis_lock.AlreadyAcquired, redis_lock.NotAcquired),
)
