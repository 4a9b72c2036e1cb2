"""形の表の 1 行ごとに、不具合、もっともらしい誤った直し方、正しい直し方をテストにかける。"""

from contextlib import suppress
from datetime import datetime, timedelta, timezone
from pathlib import Path
from uuid import uuid4

import pytest
import relay
from nightly import run_daily
from pausing import pause
from racing import (
    assert_totals_agree,
    both_orders,
    expect,
    race,
    sql,
    start_with_stock,
    stopping_at,
)
from test_shipping import URL

READ = "SELECT stock, version FROM demo_items"


def designs(*cases):
    """設計と、それが落ちるときの文の組。正しい設計では、文は空である。"""
    names = [design.__name__ for design, _ in cases]
    return lambda test: both_orders(pytest.mark.parametrize("design, harm", cases, ids=names)(test))


def take(db, quantity, change):
    if db.execute(f"UPDATE demo_items SET stock = {change}").rowcount:
        db.execute("INSERT INTO demo_shipments VALUES (%s)", [quantity])


def race_orders(design, first, stock):
    start_with_stock(stock)
    race(stopping_at("UPDATE demo", design, 3), stopping_at("UPDATE demo", design, 5), first)
    assert_totals_agree(stock)


# ── 読んだ値を書き戻す ──


def writes_back(db, quantity):
    stock, _ = db.execute(READ).fetchone()
    if stock >= quantity:
        take(db, quantity, stock - quantity)


def writes_back_in_a_transaction(db, quantity):
    with db.transaction():
        writes_back(db, quantity)


def compares_the_version(db, quantity):
    stock, version = db.execute(READ).fetchone()
    take(db, quantity, f"{stock - quantity}, version = version + 1 WHERE version = {version}")


@designs(
    (writes_back, "8 個出荷して"),
    (writes_back_in_a_transaction, "8 個出荷して"),
    (compares_the_version, ""),
)
def test_a_lost_update(design, harm, first):
    expect(harm, race_orders, design, first, 100)


# ── 上限や残高を確かめる ──


def subtracts_after_checking(db, quantity):
    stock, _ = db.execute(READ).fetchone()
    if stock >= quantity:
        take(db, quantity, f"stock - {quantity}")


def checks_in_the_update(db, quantity):
    take(db, quantity, f"stock - {quantity} WHERE stock >= {quantity}")


@designs(
    (writes_back, "8 個出荷して"),
    (subtracts_after_checking, "2 件出荷して、在庫が -3"),
    (checks_in_the_update, ""),
)
def test_a_limit(design, harm, first):
    def test():
        race_orders(design, first, 5)
        assert_one_shipment()

    expect(harm, test)


def assert_one_shipment():
    stock, orders = sql("SELECT stock, (SELECT count(*) FROM demo_shipments) FROM demo_items")
    assert orders == 1, f"{orders} 件出荷して、在庫が {stock}"


# ── なければ作る ──


def creates_if_absent(db, clause=""):
    with db.transaction():
        if not db.execute(f"SELECT 1 FROM likes WHERE customer = 7 {clause}").fetchone():
            db.execute("INSERT INTO likes VALUES (7) ON CONFLICT DO NOTHING")


def locks_the_absent_row(db):
    creates_if_absent(db, "FOR UPDATE")


def has_a_unique_constraint(db):
    db.execute("CREATE UNIQUE INDEX IF NOT EXISTS one_like ON likes (customer)")
    creates_if_absent(db)


@designs(
    (creates_if_absent, "行が 2 つ"),
    (locks_the_absent_row, "行が 2 つ"),
    (has_a_unique_constraint, ""),
)
def test_a_duplicate_row(design, harm, first):
    def test():
        sql("DROP TABLE IF EXISTS likes; CREATE TABLE likes (customer INT)")
        like = stopping_at("INSERT", design)
        race(like, like, first)
        (rows,) = sql("SELECT count(*) FROM likes")
        assert rows == 1, f"行が {rows} つ"

    expect(harm, test)


# ── 外部の API を呼ぶ ──


def start_with_the_recipes_tables():
    sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    sql(Path("everyday.sql").read_text())


class FakeApi:
    def __init__(self):
        self.charges = set()

    def charge(self, key=None, _payload=None):
        pause()
        is_first = not self.charges
        self.charges.add(key or uuid4())
        if is_first:
            raise TimeoutError
        return 200, ""


def charges_if_unpaid(db, api, clause=""):
    with db.transaction():
        read = f"SELECT payment FROM orders WHERE id = 41 {clause}"
        (payment,) = db.execute(read).fetchone()
        if payment == "unpaid":
            api.charge()
            db.execute("UPDATE orders SET payment = 'paid' WHERE id = 41")


def compares_the_version_after_charging(db, api):
    payment, version = db.execute("SELECT payment, attempt FROM orders WHERE id = 41").fetchone()
    if payment == "unpaid":
        api.charge()
        paid = "UPDATE orders SET payment = 'paid', attempt = attempt + 1"
        db.execute(f"{paid} WHERE id = 41 AND attempt = %s", [version])


def charges_under_a_row_lock(db, api):
    charges_if_unpaid(db, api, "FOR UPDATE")


def marks_as_paid(tx, *_):
    tx.execute("UPDATE orders SET payment = 'paid' WHERE id = 41 AND payment = 'pending'")


def start_the_charge(db):
    with db.transaction():
        start = "UPDATE orders SET payment = 'pending' WHERE id = 41 AND payment = 'unpaid'"
        if db.execute(start).rowcount:
            db.execute("INSERT INTO outbox (id, payload) VALUES ('charge-order-41-1', '')")


def charges_through_the_outbox(db, api):
    start_the_charge(db)
    relay.relay(URL, "charge-", api.charge, marks_as_paid)


def forgets_the_key(db, api):
    start_the_charge(db)
    relay.relay(URL, "charge-", lambda *_: api.charge(), marks_as_paid)


def race_payments(design, first):
    """同じ注文を 2 つ重ねる。偽の API と、3 回目に呼ぶ関数を返す。"""

    def pay(db):
        with suppress(TimeoutError):
            design(db, api)

    start_with_the_recipes_tables()
    api = FakeApi()
    request = stopping_at(None, pay)
    race(request, request, first)
    return api, request


def assert_charged_once(api):
    assert len(api.charges) == 1, f"請求が {len(api.charges)} 回"


def assert_paid():
    (payment,) = sql("SELECT payment FROM orders WHERE id = 41")
    assert payment == "paid", f"注文が {payment} のまま"


@designs(
    (charges_if_unpaid, "請求が 2 回"),
    (compares_the_version_after_charging, "請求が 2 回"),
    (charges_under_a_row_lock, "請求が 2 回"),
    (forgets_the_key, "請求が 2 回"),
    (charges_through_the_outbox, ""),
)
def test_an_outside_call(design, harm, first):
    api, request = race_payments(design, first)
    sql("UPDATE outbox SET last_tried_at = NULL")
    request()
    expect(harm, assert_charged_once, api)
    assert_paid()


# ── 定期実行 ──

DAY = datetime.now(timezone.utc).date() - timedelta(days=3)


def grants_points(db):
    db.execute("UPDATE accounts SET balance = balance + 100 WHERE id = 1")


def grants_under_a_lock(db):
    with db.transaction():
        if db.execute("SELECT pg_try_advisory_xact_lock(1)").fetchone()[0]:
            grants_points(db)


def records_the_day(db):
    run_daily(db, "points", DAY, lambda tx, day, *_: day == DAY and grants_points(tx))


@designs(
    (grants_points, "300 ポイント"), (grants_under_a_lock, "200 ポイント"), (records_the_day, "")
)
def test_a_scheduled_job(design, harm, first):
    def test():
        start_with_the_recipes_tables()
        job = stopping_at("SET balance", design)
        race(job, job, first)
        job()
        (points,) = sql("SELECT balance - 100 FROM accounts WHERE id = 1")
        assert points == 100, f"{points} ポイント"

    expect(harm, test)
