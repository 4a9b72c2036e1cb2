import logging
import os
import sys
from datetime import timedelta
from urllib.parse import unquote, urlsplit

import pymysql

log = logging.getLogger(__name__)
JOB = "shipping"
RUNS = "SELECT scheduled_at FROM scheduled_runs WHERE job = %s"
RECORD = "INSERT IGNORE INTO scheduled_runs VALUES (%s, %s)"
# items から先に読まれると、出荷のない商品のロックまで待ってしまう
WORK = """
    UPDATE (SELECT item_id, sum(quantity) AS total FROM shipments
      WHERE shipped_on = date(%s) - INTERVAL 1 DAY GROUP BY item_id) AS shipped
    STRAIGHT_JOIN items FORCE INDEX (PRIMARY) ON id = item_id
    SET stock = stock - total"""


def connect():
    url = urlsplit(os.environ["DATABASE_URL"])
    return pymysql.connect(
        host=url.hostname,
        port=url.port or 3306,
        user=unquote(url.username),
        password=unquote(url.password or ""),
        database=url.path[1:],
        # SQL の合間の処理が 15 秒を超えるなら、wait_timeout を延ばす
        init_command="""SET transaction_isolation = 'READ-COMMITTED',
            wait_timeout = 15, innodb_lock_wait_timeout = 3600""",
    )


def run(cursor, at):
    if cursor.execute(RECORD, [JOB, at]) == 0:
        return  # ほかのサーバーが済ませた
    cursor.execute("SET innodb_lock_wait_timeout = 2")
    cursor.execute(WORK, [at])  # ここを自分の処理にする


with connect() as db, db.cursor() as cursor:
    if cursor.execute(RUNS, [JOB]) == 0:
        sys.exit("scheduled_runs に起点の行がない")
    done = {at for (at,) in cursor}
    cursor.execute("SELECT utc_timestamp() + INTERVAL 9 HOUR")
    (now,) = cursor.fetchone()

origin = min(done)
due = {origin + timedelta(days=n) for n in range((now - origin).days + 1)}
status = 0
for at in sorted(due - done):
    try:
        with connect() as db:
            run(db.cursor(), at)
            db.commit()
    except Exception:
        log.exception("%s の回に失敗した", at)
        status = 1
sys.exit(status)
