# レシピ 3: 未処理の注文を、何台かで分担する
import logging
import os
import sys

import psycopg

log = logging.getLogger(__name__)
PENDING = "SELECT id FROM orders WHERE NOT done ORDER BY id"
CLAIM = """SELECT id FROM orders WHERE id = %s AND NOT done
    FOR NO KEY UPDATE SKIP LOCKED"""
FINISH = "UPDATE orders SET done = true WHERE id = %s"


def process_orders(db, work):
    """未処理の注文を 1 件ずつ処理し、失敗した注文の ID を返す。"""
    if db.info.transaction_status == psycopg.pq.TransactionStatus.INTRANS:
        raise RuntimeError("コミットできない。トランザクションの外で呼ぶ")
    with db.transaction():
        pending = db.execute(PENDING).fetchall()
    failed = []
    for (order_id,) in pending:
        try:
            with db.transaction():
                if not db.execute(CLAIM, [order_id]).fetchone():
                    continue  # ほかのサーバーが処理しているか、済ませた
                db.execute("SET LOCAL lock_timeout = '2s'")
                work(db, order_id)  # done と一緒にコミットするので 1 回になる
                db.execute(FINISH, [order_id])
        except Exception:
            log.exception("注文 %s に失敗した", order_id)
            failed.append(order_id)
    return failed


# ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
# ORM などが別の接続で書いた分は含まない
def take_stock(tx, order_id):
    lines = """SELECT quantity, item_id FROM order_lines WHERE order_id = %s
        ORDER BY item_id -- ID の順ならデッドロックしない"""
    for line in tx.execute(lines, [order_id]):
        tx.execute("UPDATE items SET stock = stock - %s WHERE id = %s", line)


if __name__ == "__main__":
    url = os.environ["DATABASE_URL"]
    # PgBouncer を通しても動くように、文をプリペアしない
    with psycopg.connect(url, autocommit=True, prepare_threshold=None) as db:
        failed = process_orders(db, take_stock)
    sys.exit(1 if failed else 0)
