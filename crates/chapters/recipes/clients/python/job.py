import logging


def restock(leases, name, sku, count):
    lease = leases.acquire(name, ttl_ms=30_000)
    if lease is None:
        return False  # ほかのサーバーが処理している。
    try:
        stock = leases.read(lease, sku)
        # 長い計算はここで行い、10 秒ごとに renew を呼ぶ。
        return stock is not None and leases.write(lease, sku, stock + count)
    finally:
        try:
            leases.release(lease)
        except Exception:  # 解放の失敗で、書き込みの結果を隠さない。
            logging.exception("解放できなかった")
