"""Redis のほかのロックを、載せた文で A から取り上げる。"""

from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

import psycopg
import pytest
from exclusive import run_exclusive
from racing import (
    assert_totals_agree,
    both_orders,
    expect,
    race,
    sql,
    start_with_stock,
    stopping_at,
)
from shapes import compares_the_version, writes_back
from test_shipping import URL, connect

from lease import LeaseLost, with_lease

KEY = -1234567890123  # ハッシュから作った番号は、負にも、32 ビットより長くもなる


def printed(anchor):
    text = Path("take-away.sql").read_text().split(f"-- ANCHOR: {anchor}\n")[1]
    return "".join(it for it in text.split("-- ANCHOR_END")[0].splitlines(True) if it[:2] != "--")


def end_the_session():
    return sql(printed("advisory"), key=KEY) == [True]


def expire_the_row():
    return sql(printed("lease"), name="stock") == 1


@contextmanager
def advisory_lock(key=KEY, url=URL):
    with suppress(psycopg.OperationalError), psycopg.connect(url, autocommit=True) as own:
        own.execute("SELECT pg_advisory_lock(%s)", [key])
        yield own


def under_an_advisory_lock(design, db, quantity):
    with advisory_lock():
        design(db, quantity)


def under_a_lease(design, db, quantity):
    with suppress(LeaseLost):
        with_lease("stock", lambda _: design(db, quantity))


def race_orders(ship, first, take_away):
    start_with_stock(100)
    race(stopping_at("SET stock", ship, 3), stopping_at("SET stock", ship, 5), first, take_away)
    assert_totals_agree()


@both_orders
@pytest.mark.parametrize("design, harm", [(writes_back, "8 個出荷"), (compares_the_version, "")])
@pytest.mark.parametrize(
    "lock, take_away", [(under_an_advisory_lock, end_the_session), (under_a_lease, expire_the_row)]
)
def test_a_separate_lock_protects_nothing(lock, take_away, design, harm, first, monkeypatch):
    monkeypatch.setenv("DATABASE_URL", URL)
    sql("DROP TABLE IF EXISTS leases; DROP SEQUENCE IF EXISTS lease_tokens")
    sql(Path("lease.sql").read_text())
    expect(harm, race_orders, partial(lock, design), first, take_away)


@both_orders
@pytest.mark.parametrize("take_away", [None, end_the_session])
def test_recipe_5_is_green_with_the_line_and_without(take_away, first):
    def ship(db, quantity):
        with suppress(psycopg.OperationalError):
            run_exclusive(db, KEY, partial(writes_back, quantity=quantity))

    race_orders(ship, first, take_away)


def test_a_lock_that_is_not_there_fails_the_test():
    expect("ロックがない", race_orders, writes_back, "A", end_the_session)


def test_other_sessions_keep_their_locks():
    with connect() as db:
        db.execute("CREATE DATABASE other")
    elsewhere = psycopg.conninfo.make_conninfo(URL, dbname="other")
    with advisory_lock(KEY + 1), advisory_lock(KEY, elsewhere), advisory_lock():
        assert end_the_session()
        assert sql("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'") == [2]
