# レシピ 2: 1 日の出荷を、翌日に 1 回だけ在庫から引く
import logging

from django.db import connection, transaction
from nightly import MISSING, RECORD, TRY_LOCK

log = logging.getLogger(__name__)


def run_daily(job, first_day, work):
    with connection.cursor() as cursor:  # モデルが使うのと同じ接続
        cursor.execute(MISSING, [first_day, job])
        missing = cursor.fetchall()
    failed = []
    for day, start, end in missing:
        try:
            with transaction.atomic(durable=True), connection.cursor() as cursor:
                cursor.execute(TRY_LOCK, [job])
                if not cursor.fetchone()[0]:
                    break  # 実行中のサーバーを待たず、残りも任せる
                cursor.execute(RECORD, [job, day])
                if cursor.rowcount == 0:
                    continue  # ほかのサーバーが済ませた
                cursor.execute("SET LOCAL lock_timeout = '2s'")
                work(day, start, end)  # モデルで書いた分も、記録と一緒にコミットする
                cursor.execute("SELECT 1")  # 握りつぶされた SQL のエラーに気づく
        except Exception:
            log.exception("%s の %s の分に失敗した", job, day)
            failed.append(day)
    return failed
