import logging
import os
import sys

import psycopg

log = logging.getLogger(__name__)
JOB = "shipping"
ORIGIN = "SELECT 1 FROM scheduled_runs WHERE job = %s LIMIT 1"
MISSING = """
    WITH runs AS (SELECT scheduled_at FROM scheduled_runs WHERE job = %s)
    SELECT generate_series(min(scheduled_at),
      now() AT TIME ZONE 'Asia/Tokyo', '1 day') FROM runs
    EXCEPT SELECT scheduled_at FROM runs ORDER BY 1"""
RECORD = "INSERT INTO scheduled_runs VALUES (%s, %s) ON CONFLICT DO NOTHING"
WORK = """
    UPDATE items SET stock = stock - total
    FROM (SELECT item_id, sum(quantity) AS total FROM shipments
      WHERE shipped_on = %s::date - 1 GROUP BY item_id) AS shipped
    WHERE id = item_id"""


def run(db, at):
    # SQL の合間の処理が 15 秒を超えるなら、延ばす
    db.execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")
    if db.execute(RECORD, [JOB, at]).rowcount == 0:
        return  # ほかのサーバーが済ませた
    db.execute("SET LOCAL lock_timeout = '2s'")
    db.execute(WORK, [at])  # ここを自分の処理にする
    db.execute("SELECT 1")  # 処理が SQL のエラーを握りつぶしていたら、ここで失敗する


url = os.environ["DATABASE_URL"]
with psycopg.connect(url, prepare_threshold=None) as db:
    if not db.execute(ORIGIN, [JOB]).fetchone():
        sys.exit("scheduled_runs に起点の行がない")
    missing = db.execute(MISSING, [JOB]).fetchall()

status = 0
for (at,) in missing:
    try:
        with psycopg.connect(url, prepare_threshold=None) as db:
            run(db, at)  # with を抜けるときにコミットする
    except Exception:
        log.exception("%s の回に失敗した", at)
        status = 1
sys.exit(status)
