"""SET NX PX のリースを、スレッドが TTL の 3 分の 1 ごとに延長するロック。自動で延長する種類の、正しい例である。"""
import threading
import time
import uuid

import redis

from protocol import NAME, TTL, TTL_MS, address, lost, serve

IF_MINE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "
client = redis.Redis(*address(), socket_timeout=TTL / 4)
client.ping()
owner, released = "", threading.Event()


def watch(value, stop, deadline):
    interval = TTL / 3
    while not stop.wait(interval):
        sent = time.monotonic()
        if sent >= deadline:
            break
        try:
            if not client.eval(IF_MINE + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])", 1, NAME, value, TTL_MS):
                break
            deadline, interval = sent + TTL, TTL / 3
        except redis.RedisError:
            interval = TTL / 20
    if not stop.is_set():
        lost()


def acquire(_wait):
    global owner, released
    value, sent = uuid.uuid4().hex, time.monotonic()
    if not client.set(NAME, value, nx=True, px=TTL_MS):
        return False
    released.set()
    owner, released = value, threading.Event()
    threading.Thread(target=watch, args=(value, released, sent + TTL), daemon=True).start()
    return True


def release():
    released.set()
    return client.eval(IF_MINE + "return redis.call('DEL', KEYS[1])", 1, NAME, owner)


serve({"acquire": acquire, "release": release}, kind="auto", can=["lost"])
