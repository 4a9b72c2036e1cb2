# レシピ 3: 未処理の注文を、何台かで分担する
import logging
import sys

from db_mysql import connect, transaction

log = logging.getLogger(__name__)
PENDING = "SELECT id FROM orders WHERE done = false ORDER BY id"
# 主キーで 1 行を指すので、REPEATABLE READ でも行の隙間をロックしない
CLAIM = """SELECT id FROM orders WHERE id = %s AND done = false
    FOR UPDATE SKIP LOCKED"""
FINISH = "UPDATE orders SET done = true WHERE id = %s"


def process_orders(db, work):
    """未処理の注文を 1 件ずつ処理し、失敗した注文の ID を返す。"""
    with transaction(db) as tx:
        tx.execute(PENDING)
        pending = tx.fetchall()
    failed = []
    for (order_id,) in pending:
        try:
            with transaction(db) as tx:
                if tx.execute(CLAIM, [order_id]) == 0:
                    continue  # ほかのサーバーが処理しているか、済ませた
                work(tx, order_id)  # done と一緒にコミットするので 1 回になる
                tx.execute(FINISH, [order_id])
        except Exception:
            log.exception("注文 %s に失敗した", order_id)
            failed.append(order_id)
    return failed


# ここを自分の処理にする。1 回になるのは tx で書いた分だけで、
# ORM などが別の接続で書いた分は含まない
def take_stock(tx, order_id):
    lines = """SELECT quantity, item_id FROM order_lines WHERE order_id = %s
        ORDER BY item_id -- ID の順ならデッドロックしない"""
    tx.execute(lines, [order_id])
    for line in tx.fetchall():
        tx.execute("UPDATE items SET stock = stock - %s WHERE id = %s", line)


if __name__ == "__main__":
    with connect() as db:
        failed = process_orders(db, take_stock)
    sys.exit(1 if failed else 0)
