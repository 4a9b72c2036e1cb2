#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""ロックを 1 度失った Lock で取得し直すと、キーを書いてから AlreadyStarted を投げる。"""
import os
import subprocess
import tempfile
import threading
import time

import redis
import redis_lock

with tempfile.TemporaryDirectory() as directory:
    socket = f"{directory}/redis.sock"
    command = ["redis-server", "--port", "0", "--unixsocket", socket, "--save", ""]
    server = subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL)
    try:
        while not os.path.exists(socket) and server.poll() is None:
            time.sleep(0.01)
        client = redis.Redis(unix_socket_path=socket)
        renewal_died = threading.Event()
        threading.excepthook = lambda _: renewal_died.set()

        lock = redis_lock.Lock(client, "job", expire=3, auto_renewal=True)
        assert lock.acquire(blocking=False)
        client.delete("lock:job")  # 失効と同じ状態にする。
        assert renewal_died.wait(30)
        time.sleep(0.5)  # スレッドが終わりきるのを待つ。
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
    finally:
        server.kill()
        server.wait()
