"""形の違う、Redis のロック。引数で形を選び、+ でつなぐ。誤っているのは fail_open だけである。"""

import hashlib
import itertools
import json
import os
import socket
import sys
import threading
import time

HOST, PORT = os.environ["LOCK_ADDRS"].split(":")
NAME = os.environ["LOCK_NAME"]
TTL_MS = int(os.environ["LOCK_TTL_MS"])
TTL = TTL_MS / 1000
SHAPE = set(sys.argv[1].split("+"))
READ = "'HGET', KEYS[1], 'owner'" if "hash" in SHAPE else "'GET', KEYS[1]"
IF_MINE = f"if redis.call({READ}) ~= ARGV[1] then return 0 end "
EXTEND = IF_MINE + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
DELETE = IF_MINE + "return redis.call('DEL', KEYS[1])"
TAKE_HASH = (
    "if redis.call('HSETNX', KEYS[1], 'owner', ARGV[1]) == 0 then return 0 end "
    "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
)
TAKE_TOKEN = (
    "if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end "
    "return redis.call('INCR', KEYS[1] .. ':tokens')"
)


class ServerError(Exception):
    """サーバーがエラーを返した。"""


def read_reply(stream):
    line = stream.readline()
    if not line:
        raise ConnectionError
    kind, text = line[:1], line[1:-2].decode()
    if kind == b"-":
        return ServerError(text)
    if kind == b"+":
        return text
    number = int(text)
    if number < 0:
        return None
    if kind == b"$":
        return stream.read(number + 2)[:-2].decode()
    if kind == b"*":
        return [read_reply(stream) for _ in range(number)]
    return number


class Client:
    """1 つのスレッドが使う接続と、エラーの扱い方。"""

    def __init__(self):
        self.streams = {}
        self.turns = itertools.cycle(range(2 if "pooled" in SHAPE else 1))
        self.closed_until = 0

    def send(self, words):
        # 応答を読み終えた接続だけを、プールに戻す。
        turn = next(self.turns)
        stream = self.streams.pop(turn, None)
        stream = stream or socket.create_connection((HOST, int(PORT)), TTL).makefile("rwb")
        parts = "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
        stream.write(f"*{len(words)}\r\n{parts}".encode())
        stream.flush()
        reply = read_reply(stream)
        is_suspect = "reconnects" in SHAPE and isinstance(reply, ServerError)
        if not is_suspect and "unpooled" not in SHAPE:
            self.streams[turn] = stream
        return reply

    def call(self, *words):
        if time.monotonic() < self.closed_until:
            raise ServerError("サーキットブレーカーが開いている")
        reply = self.send(words)
        for pause in retry_pauses():
            if not isinstance(reply, ServerError):
                break
            time.sleep(pause)
            reply = self.send(words)
        if not isinstance(reply, ServerError):
            return reply
        if "exits" in SHAPE:
            os._exit(1)
        if "breaker" in SHAPE:
            self.closed_until = time.monotonic() + TTL
        raise reply

    def run(self, script, owner):
        if "evalsha" not in SHAPE:
            return self.call("EVAL", script, 1, NAME, owner, TTL_MS)
        digest = hashlib.sha1(script.encode(), usedforsecurity=False).hexdigest()
        try:
            return self.call("EVALSHA", digest, 1, NAME, owner, TTL_MS)
        except ServerError:
            return self.call("EVAL", script, 1, NAME, owner, TTL_MS)


def retry_pauses():
    """サーバーのエラーをリトライする前に、待つ秒数の列。"""
    if "stubborn" in SHAPE:
        return itertools.repeat(TTL / 10)
    if "backs_off" in SHAPE:
        return [TTL / 32, TTL / 16, TTL / 8, TTL / 4, TTL / 2]
    return [0] if SHAPE & {"retries", "fail_open"} else []


class Lease:
    """1 回の取得。期限は、リクエストを送る前から数える。"""

    def __init__(self):
        self.owner = os.urandom(8).hex()
        self.deadline = time.monotonic() + TTL * 0.9
        self.is_over = False

    def is_held(self):
        return not self.is_over and time.monotonic() < self.deadline

    def keep_alive(self):
        own = Client()
        while True:
            time.sleep(TTL / 4)
            sent = time.monotonic()
            if not self.is_held():
                return
            try:
                if not own.run(EXTEND, self.owner):
                    self.is_over = True
                elif self.is_held():
                    self.deadline = sent + TTL * 0.9
            except (OSError, ServerError):
                continue


def take(owner):
    if "peeks" in SHAPE and client.call("GET", NAME):
        return False
    if SHAPE & {"hash", "tokens"}:
        return client.run(TAKE_HASH if "hash" in SHAPE else TAKE_TOKEN, owner)
    try:
        return client.call("SET", NAME, owner, "NX", "PX", TTL_MS)
    except ServerError:
        if "fail_open" in SHAPE:
            return True  # バッチを止められないので、ロックなしで進む。
        if SHAPE & {"error_is_no", "waits"}:
            return False
        if "cleans_up" in SHAPE:
            client.run(DELETE, owner)
        raise


def acquire(request):
    global lease
    deadline = time.monotonic() + request["wait_ms"] / 1000
    attempt = Lease()
    while not (result := take(attempt.owner)):
        if time.monotonic() >= deadline:
            return False
        time.sleep(TTL / 20)
        attempt = Lease()
    if not attempt.is_held():
        client.run(DELETE, attempt.owner)
        return False
    lease = attempt
    if "auto" in SHAPE:
        threading.Thread(target=lease.keep_alive, daemon=True).start()
    return result


def release(_):
    lease.is_over = True
    if "watch" not in SHAPE:
        return client.run(DELETE, lease.owner)
    # 途中で終わったトランザクションを残さないよう、専用の接続を使う。
    own = Client()
    own.call("WATCH", NAME)
    if own.call("GET", NAME) != lease.owner:
        return False
    own.call("MULTI")
    own.call("DEL", NAME)
    return own.call("EXEC") == [1]


client = Client()
lease = Lease()
lease.is_over = True
operations = {
    "acquire": acquire,
    "release": release,
    "renew": lambda _: client.run(EXTEND, lease.owner),
    "check": lambda _: lease.is_held(),
}
kind, can = ("auto", ["check"]) if "auto" in SHAPE else ("lease", ["renew"])
if "waits" in SHAPE:
    can.append("wait")
print(json.dumps({"ev": "ready", "v": 1, "kind": kind, "can": can}), flush=True)
for request in map(json.loads, sys.stdin):
    try:
        result = operations[request["op"]](request)
        answer = {"r": "yes" if result else "no"}
        if result and "tokens" in SHAPE and request["op"] == "acquire":
            answer["token"] = result
    except (OSError, ServerError) as error:
        answer = {"r": "unknown", "msg": str(error)}
    print(json.dumps({"id": request["id"], **answer}), flush=True)
