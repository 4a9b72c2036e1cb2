"""載せたテストの手順を、設計とロックを取り替えられるように関数にしたもの。"""

import re
from pathlib import Path

import psycopg
import pytest
from pausing import Worker, pause
from test_shipping import connect

both_orders = pytest.mark.parametrize("first", ["B", "A"])


def sql(statement, **values):
    """自動コミットで送る。行を返す文なら値を、ほかは変更した行数を返す。"""
    with connect() as db:
        cursor = db.execute(re.sub(r"(?<!:):([a-z]+)", r"%(\1)s", statement), values or None)
        return [it for row in cursor for it in row] if cursor.description else cursor.rowcount


def start_with_stock(stock):
    sql(Path("schema.sql").read_text())
    sql("UPDATE demo_items SET stock = :stock", stock=stock)


def assert_totals_agree(start=100):
    stock, shipped = sql("SELECT stock, (SELECT sum(quantity) FROM demo_shipments) FROM demo_items")
    assert shipped, "何も出荷されていない"
    assert stock == start - shipped, f"{shipped} 個出荷して、在庫が {stock}"


def stopping_at(text, work, *arguments):
    """text を含む SQL の直前で止まる接続で、work を呼ぶ関数。"""

    class PausingCursor(psycopg.Cursor):
        def execute(self, statement, *args, **kwargs):
            if text and text in statement:
                pause()
            return super().execute(statement, *args, **kwargs)

    def call():
        with connect() as db:
            db.cursor_factory = PausingCursor
            work(db, *arguments)

    return call


def race(work_a, work_b, first, take_away=None):
    with Worker(work_a) as a:
        assert a.is_paused, "A が書き込みの直前まで来ない"
        if take_away:
            assert take_away(), "ロックがない"
        with Worker(work_b) as b:
            for worker in [b, a] if first == "B" else [a, b]:
                worker.resume()


def expect(harm, test, *arguments):
    """harm があれば、test がその文で落ちる。なければ、通る。"""
    if not harm:
        return test(*arguments)
    with pytest.raises(AssertionError, match=harm):
        test(*arguments)
