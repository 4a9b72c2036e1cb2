import os
from pathlib import Path

import psycopg
import pytest
import redis
from pausing import Worker, pause
from shipping import ship

URL = os.environ["RACE_DATABASE_URL"]
cache = redis.from_url(os.environ["RACE_REDIS_URL"], socket_timeout=5)
TOTALS = """SELECT stock, (SELECT sum(quantity) FROM demo_shipments)
    FROM demo_items"""


class PausingCursor(psycopg.Cursor):
    def execute(self, sql, *args, **kwargs):
        if "SET stock" in sql:
            pause()
        return super().execute(sql, *args, **kwargs)


def connect():
    limits = {"connect_timeout": 5, "options": "-c lock_timeout=20s"}
    return psycopg.connect(URL, autocommit=True, **limits)


def order(quantity):
    with connect() as db:
        db.cursor_factory = PausingCursor
        try:
            ship(db, cache, quantity)
        except redis.exceptions.LockError as error:  # 取れなかったか、失った
            if error.__context__:
                raise  # 解放の例外が、別の例外を隠している


@pytest.mark.parametrize("first", ["B", "A"])
def test_a_paused_holder_loses_no_update(first):
    with connect() as db:
        db.execute(Path("schema.sql").read_text())
    cache.delete("lock:demo:42")

    with Worker(lambda: order(3)) as a:
        assert a.is_paused, "A が書き込みの直前まで来ない"
        assert cache.delete("lock:demo:42"), "ロックのキーがない"
        with Worker(lambda: order(5)) as b:
            for worker in [b, a] if first == "B" else [a, b]:
                worker.resume()

    with connect() as db:
        stock, shipped = db.execute(TOTALS).fetchone()
    assert shipped, "何も出荷されていない"
    assert stock == 100 - shipped, f"{shipped} 個出荷して、在庫が {stock}"
