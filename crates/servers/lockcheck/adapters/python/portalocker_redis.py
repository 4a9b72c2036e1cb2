"""portalocker の RedisLock。チャンネルを購読している間、ロックを持つ。"""

import portalocker
import redis

from protocol import NAME, TTL, address, serve, unless_raised

# 接続のたびのハンドシェイクを省き、リクエストの番号を実行ごとに変えない。
client = redis.Redis(*address(), decode_responses=True, protocol=2, driver_info=None)
lock = portalocker.RedisLock(NAME, connection=client, unavailable_timeout=TTL, timeout=0)

serve(
    {"acquire": lambda _: lock.acquire(), "release": unless_raised(lock.release)},
    kind="session",
    refusals=portalocker.AlreadyLocked,
)
