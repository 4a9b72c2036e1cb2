# レシピ 5: ジョブが動いている間、同じジョブの起動を見送る
import sys

from db_mysql import connect, transaction, try_lock


def run_exclusive(db, lock, work):
    """ジョブごとの名前 lock をロックできたら work を呼ぶ。呼んだかを返す。"""
    with try_lock(db, lock) as is_locked:
        if not is_locked:
            return False
        with transaction(db) as tx:
            work(tx)  # ロックと同じ接続なので、SQL の実行中にロックは外れない
    return True


# ここを自分の処理にする。全体が 1 つのトランザクションなので、中でコミットしない。
# 重ならないのは tx で送った SQL だけで、ほかの処理はロックが外れても続く
def report(tx):
    print("実行中。Enter で集計して終わる", flush=True)
    sys.stdin.readline()
    tx.execute("SELECT count(*) FROM orders")
    print(tx.fetchone()[0])


if __name__ == "__main__":
    with connect() as db:
        if not run_exclusive(db, "report", report):
            print("ほかで動いているので、今回は見送る")
