#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""タイムアウトした解放があとから届くと、同じ Lock が取得し直したロックを消す。"""
import socket
import threading
from contextlib import suppress

import redis
import redis_lock

from server import redis_server

delay_next, delayed = threading.Event(), []


def copy(source, target):
    with suppress(OSError):
        while data := source.recv(65536):
            if delay_next.is_set() and b"EVALSHA" in data:
                delay_next.clear()
                delayed.append(data)
                return
            target.sendall(data)


def connect(path):
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(path)
    return connection


def relay(listener, path):
    while True:
        client, server = listener.accept()[0], connect(path)
        for ends in (client, server), (server, client):
            threading.Thread(target=copy, args=ends, daemon=True).start()


with redis_server() as path:
    listener = socket.create_server(("127.0.0.1", 0))
    threading.Thread(target=relay, args=(listener, path), daemon=True).start()
    a = redis_lock.Lock(redis.Redis(*listener.getsockname()), "job", expire=60, auto_renewal=True)
    b = redis_lock.Lock(redis.Redis(unix_socket_path=path), "job", expire=60, auto_renewal=True)

    assert a.acquire(blocking=False)
    delay_next.set()
    a.release()  # redis-py は 5 秒でタイムアウトし、新しい接続で送り直す。
    assert a.acquire(blocking=False)
    assert not b.acquire(blocking=False)

    late = connect(path)
    late.sendall(delayed[0])
    late.recv(100)
    assert b.acquire(blocking=False), "再現しなかった: A のロックは残っている"
    print("再現した: 遅れて届いた前の解放が A の新しいロックを消し、B も取得した")
