READ = "SELECT stock, version FROM demo_items WHERE id = 42"
WRITE = """UPDATE demo_items SET stock = %s, version = version + 1
    WHERE id = 42 AND version = %s"""


def ship(db, cache, quantity):
    # ロックを失っていても、済んだ出荷を例外にしない
    lock = cache.lock("lock:demo:42", timeout=30, raise_on_release_error=False)
    with lock, db.transaction():
        stock, version = db.execute(READ).fetchone()
        if db.execute(WRITE, [stock - quantity, version]).rowcount == 0:
            return False  # 先に書かれた
        db.execute("INSERT INTO demo_shipments VALUES (%s)", [quantity])
        return True
