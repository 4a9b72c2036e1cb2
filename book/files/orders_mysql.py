import logging
import os
import sys
from urllib.parse import unquote, urlsplit

import pymysql

log = logging.getLogger(__name__)
NEXT = """
    SELECT id, item_id, quantity FROM orders WHERE done = false AND id > %s
    ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"""
TAKE = "UPDATE items SET stock = stock - %s WHERE id = %s"


def connect():
    url = urlsplit(os.environ["DATABASE_URL"])
    return pymysql.connect(
        host=url.hostname,
        port=url.port or 3306,
        user=unquote(url.username),
        password=unquote(url.password or ""),
        database=url.path[1:],
        init_command="""SET transaction_isolation = 'READ-COMMITTED',
            wait_timeout = 15, innodb_lock_wait_timeout = 2""",
    )


def claim(db, after):
    cursor = db.cursor()
    cursor.execute(NEXT, [after])
    return cursor.fetchone()


db = connect()
order_id, status = 0, 0
while order := claim(db, after=order_id):
    order_id, item_id, quantity = order
    try:
        db.cursor().execute(TAKE, [quantity, item_id])  # ここを自分の処理にする
        db.cursor().execute("UPDATE orders SET done = true WHERE id = %s", [order_id])
        db.commit()
    except Exception:
        log.exception("注文 %s に失敗した", order_id)
        status = 1
        db.close()  # 切れているかもしれないので、接続ごと捨てる
        db = connect()
db.close()
sys.exit(status)
