import os
import sys
import threading
import time
from urllib.parse import unquote, urlsplit

import pymysql

LOCK = "shop.report"  # サーバー全体で、ジョブごとに違う名前にする
in_use = threading.Lock()  # 接続は、2 つのスレッドから同時には使えない


def job():  # ここを自分の処理にする
    print("実行中。Enter で終わる", flush=True)
    sys.stdin.readline()


def connect():
    url = urlsplit(os.environ["DATABASE_URL"])
    return pymysql.connect(
        host=url.hostname,
        port=url.port or 3306,
        user=unquote(url.username),
        password=unquote(url.password or ""),
        database=url.path[1:],
        init_command="SET wait_timeout = 15",
        read_timeout=5,
    )


def confirm(cursor):
    try:
        with in_use:
            cursor.execute("SELECT 1")
    except pymysql.Error:
        print("ロックを確かめられないので止める", file=sys.stderr, flush=True)
        os._exit(1)


def watch(cursor):
    while True:
        time.sleep(1)
        confirm(cursor)


# 解放せず、プロセスが終わるまでロックを持つ
cursor = connect().cursor()
cursor.execute("SELECT GET_LOCK(%s, 0)", [LOCK])
(locked,) = cursor.fetchone()
if locked is None:
    sys.exit("GET_LOCK がエラーになった")
if locked == 0:
    print("ほかで動いているので、今回は見送る")
    sys.exit(0)
confirm(cursor)
threading.Thread(target=watch, args=[cursor], daemon=True).start()
try:
    job()
finally:
    confirm(cursor)
