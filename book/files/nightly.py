# レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く
import logging
import os
import sys

import psycopg

log = logging.getLogger(__name__)
# 日本時間で翌日の 02:00 を過ぎたのに記録のない日と、その始まりと終わり
MISSING = """
    SELECT d::date, d AT TIME ZONE 'Asia/Tokyo',
      (d + '1 day') AT TIME ZONE 'Asia/Tokyo'
    FROM generate_series(%s::timestamp,
      now() AT TIME ZONE 'Asia/Tokyo' - INTERVAL '1 day 02:00', '1 day') AS d
    WHERE d::date NOT IN (SELECT day FROM scheduled_runs WHERE job = %s)
    ORDER BY d"""
TRY_LOCK = "SELECT pg_try_advisory_xact_lock(hashtext(%s))"
RECORD = """INSERT INTO scheduled_runs (job, day) VALUES (%s, %s)
    ON CONFLICT (job, day) DO NOTHING"""


def run_daily(db, job, first_day, work):
    """first_day 以降の済んでいない日を処理し、失敗した日を返す。"""
    if db.info.transaction_status == psycopg.pq.TransactionStatus.INTRANS:
        raise RuntimeError("コミットできない。トランザクションの外で呼ぶ")
    with db.transaction():
        missing = db.execute(MISSING, [first_day, job]).fetchall()
    failed = []
    for day, start, end in missing:
        try:
            with db.transaction():
                if not db.execute(TRY_LOCK, [job]).fetchone()[0]:
                    break  # 実行中のサーバーを待たず、残りも任せる
                if db.execute(RECORD, [job, day]).rowcount == 0:
                    continue  # ほかのサーバーが済ませた
                db.execute("SET LOCAL lock_timeout = '2s'")
                work(db, day, start, end)  # 記録と一緒にコミットするので 1 回になる
                db.execute("SELECT 1")  # work が握りつぶした SQL のエラーに気づく
        except Exception:
            log.exception("%s の %s の分に失敗した", job, day)
            failed.append(day)
    return failed


# ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
# ORM などが別の接続で書いた分は含まない
def subtract_shipments(tx, day, start, end):
    shipped = """SELECT sum(quantity), item_id FROM shipments
        WHERE shipped_at >= %s AND shipped_at < %s -- ::date では UTC の日になる
        GROUP BY item_id ORDER BY item_id -- ID の順ならデッドロックしない"""
    for row in tx.execute(shipped, [start, end]):
        tx.execute("UPDATE items SET stock = stock - %s WHERE id = %s", row)


if __name__ == "__main__":
    url = os.environ["DATABASE_URL"]
    # PgBouncer を通しても動くように、文をプリペアしない
    with psycopg.connect(url, autocommit=True, prepare_threshold=None) as db:
        failed = run_daily(db, "shipping", os.environ["FIRST_DAY"], subtract_shipments)
    sys.exit(1 if failed else 0)
