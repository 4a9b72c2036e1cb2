import logging
import os
import sys

import psycopg

log = logging.getLogger(__name__)
NEXT = """
    SELECT id, item_id, quantity FROM orders WHERE NOT done AND id > %s
    ORDER BY id LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED"""
TAKE = "UPDATE items SET stock = stock - %s WHERE id = %s"


def connect():
    return psycopg.connect(os.environ["DATABASE_URL"], prepare_threshold=None)


def claim(db, after):
    db.execute("""SET LOCAL lock_timeout = '2s';
        SET LOCAL idle_in_transaction_session_timeout = '15s'""")
    return db.execute(NEXT, [after]).fetchone()


db = connect()
order_id, status = 0, 0
while order := claim(db, after=order_id):
    order_id, item_id, quantity = order
    try:
        db.execute(TAKE, [quantity, item_id])  # ここを自分の処理にする
        db.execute("UPDATE orders SET done = true WHERE id = %s", [order_id])
        db.commit()
    except Exception:
        log.exception("注文 %s に失敗した", order_id)
        status = 1
        db.close()  # 切れているかもしれないので、接続ごと捨てる
        db = connect()
db.close()
sys.exit(status)
