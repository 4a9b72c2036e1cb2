# レシピ 5: ジョブが動いている間、同じジョブの起動を見送る
import os
import sys

import psycopg

TRY_LOCK = "SELECT pg_try_advisory_xact_lock(%s)"
# プロセスが落ちたら、実行中の SQL も止めさせる
WATCH = "SET LOCAL client_connection_check_interval = '1s'"


def run_exclusive(db, lock, work):
    """ジョブごとの番号 lock をロックできたら work を呼ぶ。呼んだかを返す。"""
    if db.info.transaction_status == psycopg.pq.TransactionStatus.INTRANS:
        raise RuntimeError("コミットできない。トランザクションの外で呼ぶ")
    with db.transaction():
        if not db.execute(TRY_LOCK, [lock]).fetchone()[0]:
            return False
        db.execute(WATCH)
        work(db)  # ロックは、このトランザクションが終わるまで外れない
        db.execute("SELECT 1")  # work が握りつぶした SQL のエラーに気づく
    return True


# ここを自分の処理にする。全体が 1 つのトランザクションなので、中でコミットしない。
# 重ならないのは tx で送った SQL だけで、ほかの処理はロックが外れても続く
def report(tx):
    print("実行中。Enter で集計して終わる", flush=True)
    sys.stdin.readline()
    print(tx.execute("SELECT count(*) FROM orders").fetchone()[0])


if __name__ == "__main__":
    url = os.environ["DATABASE_URL"]
    # PgBouncer を通しても動くように、文をプリペアしない
    with psycopg.connect(url, autocommit=True, prepare_threshold=None) as db:
        if not run_exclusive(db, 1001, report):
            print("ほかで動いているので、今回は見送る")
