READ = "SELECT stock FROM demo_items WHERE id = 42"
WRITE = "UPDATE demo_items SET stock = %s WHERE id = 42"


def ship(db, cache, quantity):
    with cache.lock("lock:demo:42", timeout=30), db.transaction():
        (stock,) = db.execute(READ).fetchone()
        db.execute(WRITE, [stock - quantity])
        db.execute("INSERT INTO demo_shipments VALUES (%s)", [quantity])
