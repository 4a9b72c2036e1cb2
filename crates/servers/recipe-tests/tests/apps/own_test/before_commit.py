"""書き込みの直前で止めると通る設計を、トランザクションの最後の行でも止める。"""

from contextlib import suppress

import psycopg
import pytest
import shapes
from locks import KEY, end_the_session
from pausing import pause
from racing import assert_totals_agree, expect, race, sql, start_with_stock, stopping_at
from test_shipping import connect


def releases_early(db, quantity, last_line):
    """ロックを失っていれば、解放の例外で書き込みもロールバックされる。"""
    with suppress(psycopg.OperationalError), connect() as own, db.transaction():
        own.execute("SELECT pg_advisory_lock(%s)", [KEY])
        shapes.writes_back(db, quantity)
        own.execute("SELECT pg_advisory_unlock(%s)", [KEY])
        last_line()


def compares_the_version(db, quantity, last_line):
    with db.transaction():
        shapes.compares_the_version(db, quantity)
        last_line()


def likes_unless_liked(db, last_line):
    with suppress(psycopg.errors.UniqueViolation), db.transaction():
        db.execute("INSERT INTO likes SELECT 7 WHERE NOT EXISTS (SELECT FROM likes)")
        last_line()


@pytest.mark.parametrize("design, harm", [(releases_early, "8 個出荷"), (compares_the_version, "")])
def test_an_early_release(design, harm):
    def test(text, last_line, take_away=None):
        start_with_stock(100)
        a, b = (stopping_at(text, design, quantity, last_line) for quantity in [3, 5])
        race(a, b, "A", take_away)
        assert_totals_agree()

    test("SET stock", lambda: None, end_the_session if design is releases_early else None)
    expect(harm, test, None, pause)


@pytest.mark.parametrize("constraint, harm", [("", "行が 2 つ"), ("UNIQUE", "")])
def test_a_check_in_one_statement(constraint, harm):
    def test(text, last_line):
        sql(f"DROP TABLE IF EXISTS likes; CREATE TABLE likes (customer INT {constraint})")
        like = stopping_at(text, likes_unless_liked, last_line)
        race(like, like, "A")
        (rows,) = sql("SELECT count(*) FROM likes")
        assert rows == 1, f"行が {rows} つ"

    test("INSERT", lambda: None)
    expect(harm, test, None, pause)
