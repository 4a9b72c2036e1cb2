# レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く
import logging
import os
import sys
from datetime import date, datetime, time, timedelta, timezone

from db_mysql import connect, transaction, try_lock

log = logging.getLogger(__name__)
JST = timezone(timedelta(hours=9))
DAY = timedelta(days=1)
RECORD = "INSERT IGNORE INTO scheduled_runs (job, day) VALUES (%s, %s)"


def missing(db, job, day):
    """day 以降で、日本時間で翌日の 02:00 を過ぎたのに記録のない日。"""
    with transaction(db) as tx:
        tx.execute("SELECT day FROM scheduled_runs WHERE job = %s", [job])
        done = {row[0] for row in tx}
    while datetime.combine(day + DAY, time(2), JST) <= datetime.now(JST):
        if day not in done:
            yield day
        day += DAY


def run_daily(db, job, first_day, work):
    """first_day 以降の済んでいない日を処理し、失敗した日を返す。"""
    failed = []
    for day in missing(db, job, date.fromisoformat(first_day)):
        start = datetime.combine(day, time(0), JST).astimezone(timezone.utc)
        try:
            with try_lock(db, job) as is_locked, transaction(db) as tx:
                if not is_locked:
                    break  # 実行中のサーバーを待たず、残りも任せる
                if tx.execute(RECORD, [job, day]) == 0:
                    continue  # ほかのサーバーが済ませた
                # 記録と一緒にコミットするので 1 回になる
                work(tx, day, start, start + DAY)
        except Exception:
            log.exception("%s の %s の分に失敗した", job, day)
            failed.append(day)
    return failed


# ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
# ORM などが別の接続で書いた分は含まない
def subtract_shipments(tx, day, start, end):
    shipped = """SELECT sum(quantity), item_id FROM shipments
        WHERE shipped_at >= %s AND shipped_at < %s -- カラムも引数も UTC
        GROUP BY item_id ORDER BY item_id -- ID の順ならデッドロックしない"""
    tx.execute(shipped, [start, end])
    for row in tx.fetchall():
        tx.execute("UPDATE items SET stock = stock - %s WHERE id = %s", row)


if __name__ == "__main__":
    with connect() as db:
        failed = run_daily(db, "shipping", os.environ["FIRST_DAY"], subtract_shipments)
    sys.exit(1 if failed else 0)
