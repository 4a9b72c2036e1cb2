#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""ロックを 1 度失った Lock で取得し直すと、キーを書いてから AlreadyStarted を投げる。"""

import queue
import threading

import redis
import redis_lock

from server import redis_server

with redis_server() as path:
    client = redis.Redis(unix_socket_path=path)
    dying = queue.SimpleQueue()
    threading.excepthook = lambda failure: dying.put(failure.thread)

    lock = redis_lock.Lock(client, "job", expire=3, auto_renewal=True)
    assert lock.acquire(blocking=False)
    client.delete("lock:job")  # 失効と同じ状態にする。
    dying.get(timeout=30).join()
    try:
        lock.release()
    except redis_lock.NotAcquired:
        print("延長のスレッドが例外で終わり、release は NotAcquired を投げた")

    try:
        lock.acquire(blocking=False)
    except redis_lock.AlreadyStarted:
        assert lock.get_owner_id() == lock.id
        print("再現した: acquire は AlreadyStarted を投げたが、キーはこの Lock のものになっている")
    else:
        raise SystemExit("再現しなかった: acquire は例外を投げなかった")
