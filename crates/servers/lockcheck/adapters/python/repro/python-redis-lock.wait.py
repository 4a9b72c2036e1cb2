#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""redis-py の socket_timeout(既定は 5 秒)より長く待つ acquire は、戻らなくなる。

持ち主が落ちてキーが失効しても、timeout を過ぎても戻らない。
"""

import threading

import redis
import redis_lock

from server import redis_server


def waiter(name, client):
    """3 秒で失効するキーを置き、それが空くのを別のスレッドで待つ。"""
    client.set(f"lock:{name}", "落ちた持ち主", ex=3)
    lock = redis_lock.Lock(client, name, expire=3, auto_renewal=True)

    def wait():
        acquired = lock.acquire(timeout=6)
        print(name, "の acquire:", acquired)

    thread = threading.Thread(target=wait, daemon=True)
    thread.start()
    return thread


with redis_server() as path:
    default = waiter("default", redis.Redis(unix_socket_path=path))
    # 比較のために、ソケットのタイムアウトをなくしたクライアントでも待つ。こちらは戻る。
    patient = waiter("socket_timeout=None", redis.Redis(unix_socket_path=path, socket_timeout=None))
    default.join(14)
    assert not patient.is_alive()
    assert default.is_alive(), "再現しなかった: 既定の設定でも戻った"
    print(
        "再現した: キーは 3 秒で失効したのに、既定の設定の acquire(timeout=6) は 14 秒たっても戻らない"
    )
