"""誤ったロック。PostgreSQL の勧告的ロックの取得と解放を、プールの 2 本の接続から交互に送る。"""

import itertools
import json
import os
import socket
import struct
import sys

HOST, PORT = os.environ["LOCK_ADDRS"].split(":")
KEY = f"hashtext('{os.environ['LOCK_NAME']}')"
FUNCTIONS = {"acquire": "pg_try_advisory_lock", "release": "pg_advisory_unlock"}


def exchange(stream, kind, body):
    """メッセージを 1 つ送り、真の行が返ったかを答える。"""
    stream.write(kind + struct.pack("!i", len(body) + 4) + body)
    stream.flush()
    is_true = False
    while kind != b"Z":
        kind, length = struct.unpack("!ci", stream.read(5))
        body = stream.read(length - 4)
        is_true |= kind == b"D" and body.endswith(b"t")
    return is_true


def connect():
    stream = socket.create_connection((HOST, int(PORT))).makefile("rwb")
    exchange(stream, b"", b"\0\3\0\0user\0postgres\0\0")
    return stream


pool = [connect(), connect()]
print(json.dumps({"ev": "ready", "v": 1, "kind": "session"}), flush=True)
for request, turn in zip(map(json.loads, sys.stdin), itertools.cycle([0, 1])):
    try:
        pool[turn] = pool[turn] or connect()
        query = f"SELECT {FUNCTIONS[request['op']]}({KEY})\0"
        result = "yes" if exchange(pool[turn], b"Q", query.encode()) else "no"
    except (OSError, struct.error):
        pool[turn] = None
        result = "unknown"
    print(json.dumps({"id": request["id"], "r": result}), flush=True)
