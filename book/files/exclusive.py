import os
import sys
import threading
import time

import psycopg

LOCK = 1001  # ジョブごとに違う番号にする


def job():  # ここを自分の処理にする
    print("実行中。Enter で終わる", flush=True)
    sys.stdin.readline()


def abort():
    print("ロックを確かめられないので止める", file=sys.stderr, flush=True)
    os._exit(1)


def confirm(db):
    timer = threading.Timer(5, abort)
    timer.start()
    try:
        db.execute("SELECT 1")
    except psycopg.Error:
        abort()
    timer.cancel()


def watch(db):
    while True:
        time.sleep(1)
        confirm(db)


# コミットせず、プロセスが終わるまでロックを持つ
db = psycopg.connect(os.environ["DATABASE_URL"], prepare_threshold=None)
db.execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")
if not db.execute("SELECT pg_try_advisory_xact_lock(%s)", [LOCK]).fetchone()[0]:
    print("ほかで動いているので、今回は見送る")
    sys.exit(0)
confirm(db)
threading.Thread(target=watch, args=[db], daemon=True).start()
try:
    job()
finally:
    confirm(db)
