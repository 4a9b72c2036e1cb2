"""memcached の add で取得し、cas で延長、解放するロック。"""

import uuid
from math import ceil

from pymemcache.client.base import Client

from protocol import NAME, TTL, address, serve

# サーバーの時計は 1 秒刻みなので、キーは指定より早く消える。その分を足しておく。
SECONDS = ceil(TTL) + 1
client = Client(address(), default_noreply=False, connect_timeout=TTL, timeout=TTL)
# 準備ができたと知らせる前に、接続しておく。
client.version()
# 最後の取得でキーに書いた値。
owner = b""


def acquire(_wait):
    global owner
    value = uuid.uuid4().hex.encode()
    if not client.add(NAME, value, expire=SECONDS):
        return False
    owner = value
    return True


def expire_in(seconds):
    """キーがまだ自分のものなら、期限を seconds 秒後に書き換える。"""
    value, version = client.gets(NAME)
    if value != owner:
        return False
    return client.cas(NAME, owner, version, expire=seconds)


serve(
    # delete には条件をつけられない。負の期限を cas で書けば、自分のキーだけがすぐに消える。
    {"acquire": acquire, "renew": lambda: expire_in(SECONDS), "release": lambda: expire_in(-1)},
    kind="lease",
    ttl_ms=SECONDS * 1000,
    # 時計の更新が遅れると、一度に 2 秒進む。
    early_ms=2000,
)
