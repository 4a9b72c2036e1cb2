"""redis-py の Lock。"""

import redis

from protocol import NAME, TTL, address, serve, unless_raised

client = redis.Redis(*address())
client.ping()
lock = client.lock(NAME, timeout=TTL)

serve(
    {
        "acquire": lambda wait: lock.acquire(blocking=wait > 0, blocking_timeout=wait),
        "release": unless_raised(lock.release),
        "renew": lock.reacquire,
        "check": lock.owned,
    },
    library=f"redis-py {redis.__version__}",
    kind="lease",
    can=["wait"],
    refusals=redis.exceptions.LockError,
)
