"""1 台目が API を呼んでいる間に 2 台目を動かし、API の受け取ったリフレッシュトークンと、2 台の得た値を出力する。"""

import sys
import threading
import time
from types import SimpleNamespace

import psycopg
import requests
from refresh import access_token

WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
sent, tokens = [], []


def connect():
    return psycopg.connect(sys.argv[1], autocommit=True)


def call():
    tokens.append(access_token(connect(), "url"))


def post(url, form, timeout):
    sent.append(form["refresh_token"])
    if len(sent) == 1:
        second.start()
        db = connect()
        while second.is_alive() and db.execute(WAITING).fetchone() == (0,):
            time.sleep(0.01)
    body = {"access_token": "new", "refresh_token": "next", "expires_in": 3600}
    return SimpleNamespace(raise_for_status=lambda: None, json=lambda: body)


requests.post = post
connect().execute("UPDATE credentials SET access = 'old', refresh = 'once', expires_at = now()")
second = threading.Thread(target=call)
call()
second.join()
print(*sent, *tokens)
