#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""ロックを 1 度失った Lock で取得し直すと、キーを書いてから AlreadyStarted を投げる。"""

import queue
import threading

import redis
import redis_lock

from server import redis_server

with redis_server() as path:
    client = redis.Redis(unix_socket_path=path)
    # 例外で終わるスレッドを、ここで受け取る。
    dying = queue.SimpleQueue()
    threading.excepthook = lambda failure: dying.put(failure.thread)

    lock = redis_lock.Lock(client, "job", expire=3, auto_renewal=True)
    acquired = lock.acquire(blocking=False)
    assert acquired
    client.delete("lock:job")  # 失効と同じ状態にする。
    # 延長のスレッドが、キーのないことに気づいて終わるのを待つ。
    renewer = dying.get(timeout=30)
    renewer.join()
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
