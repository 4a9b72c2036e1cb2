import logging

import psycopg


def restock(leases, name, deliveries):
    """False か例外で終わったら、同じ入荷の一覧で呼び直す。"""
    lease = leases.acquire(name, ttl_ms=30_000)
    if lease is None:
        return False  # ほかのサーバーが処理している。
    try:
        return all(leases.renew(lease, 30_000) and add(leases, lease, *it)
                   for it in deliveries)
    finally:
        try:
            leases.release(lease)
        except Exception:  # 解放の失敗で、書き込みの結果を隠さない。
            logging.exception("解放できなかった")


def add(leases, lease, delivery_id, sku, count):
    db, stock = leases.db, leases.read(lease, sku)
    if stock is None:
        return False
    stock += count  # 時間のかかる計算は、トランザクションの前に済ませる。
    with db.transaction():
        db.execute("SET LOCAL idle_in_transaction_session_timeout = '2s'")
        record = "INSERT INTO inbox (id) VALUES (%s) ON CONFLICT DO NOTHING"
        is_new = db.execute(record, [delivery_id]).rowcount == 1
        if is_new and not leases.write(lease, sku, stock):
            raise psycopg.Rollback  # 拒否された入荷は、記録も残さない。
        return True
    return False
