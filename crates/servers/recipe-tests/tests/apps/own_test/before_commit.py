"""書き込みの直前で止めると通る設計を、コミットの直前でも止める。"""

from contextlib import suppress

import psycopg
import pytest
import shapes
from locks import KEY, advisory_lock, end_the_session
from pausing import pause
from racing import assert_totals_agree, expect, race, sql, start_with_stock, stopping_at
from test_shipping import connect


def releases_early(db, quantity, before_commit):
    """ロックを失っていれば、解放の例外で書き込みもロールバックされる。"""
    with suppress(psycopg.OperationalError), connect() as own, db.transaction():
        own.execute("SELECT pg_advisory_lock(%s)", [KEY])
        shapes.writes_back(db, quantity)
        own.execute("SELECT pg_advisory_unlock(%s)", [KEY])
        before_commit()


def compares_the_version(db, quantity, before_commit):
    with db.transaction():
        shapes.compares_the_version(db, quantity)
        before_commit()


def likes_unless_liked(db, before_commit):
    with advisory_lock(), suppress(psycopg.errors.UniqueViolation), db.transaction():
        db.execute("INSERT INTO likes SELECT 7 WHERE NOT EXISTS (SELECT FROM likes)")
        before_commit()


@pytest.mark.parametrize("design, harm", [(releases_early, "8 個出荷"), (compares_the_version, "")])
def test_an_early_release(design, harm):
    def test(text, before_commit, take_away=None):
        start_with_stock(100)
        a, b = (stopping_at(text, design, quantity, before_commit) for quantity in [3, 5])
        race(a, b, "A", take_away)
        assert_totals_agree()

    test("SET stock", lambda: None, end_the_session if design is releases_early else None)
    expect(harm, test, None, pause)


@pytest.mark.parametrize("constraint, harm", [("", "行が 2 つ"), ("UNIQUE", "")])
def test_a_check_in_one_statement(constraint, harm):
    def test(text, before_commit):
        sql(f"DROP TABLE IF EXISTS likes; CREATE TABLE likes (customer INT {constraint})")
        like = stopping_at(text, likes_unless_liked, before_commit)
        race(like, like, "A", end_the_session)
        (rows,) = sql("SELECT count(*) FROM likes")
        assert rows == 1, f"行が {rows} つ"

    test("INSERT", lambda: None)
    expect(harm, test, None, pause)
