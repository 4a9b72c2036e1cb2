"""壊れたコードが通ってしまうテストと、それを落とす書き換え。"""

import pytest
import shapes
from racing import (
    assert_totals_agree,
    both_orders,
    expect,
    race,
    sql,
    start_with_stock,
    stopping_at,
)


def buys_with_points(db, customer, quantity):
    with db.transaction():
        db.execute("UPDATE accounts SET balance = balance + 1 WHERE id = %s", [customer])
        shapes.writes_back(db, quantity)


@both_orders
@pytest.mark.parametrize("customer_b, harm", [(1, ""), (2, "8 個出荷して")])
def test_one_customer_hides_what_two_customers_show(customer_b, harm, first):
    def check():
        assert_totals_agree(5)
        shapes.assert_one_shipment()

    shapes.start_with_the_recipes_tables()
    start_with_stock(5)
    a = stopping_at("SET stock", buys_with_points, 1, 3)
    b = stopping_at("SET stock", buys_with_points, customer_b, 5)
    race(a, b, first)
    expect(harm, check)


def redeems(db, clause):
    (used_by,) = db.execute("SELECT used_by FROM coupons WHERE id = 1").fetchone()
    if used_by:
        return False
    return db.execute(f"UPDATE coupons SET used_by = 7 WHERE id = 1 {clause}").rowcount == 1


@both_orders
@pytest.mark.parametrize("clause, successes", [("", 2), ("AND used_by IS NULL", 1)])
def test_a_coupon_used_twice_shows_only_in_what_is_returned(clause, successes, first):
    shapes.start_with_the_recipes_tables()
    returned = []
    request = stopping_at("UPDATE", lambda db: returned.append(redeems(db, clause)))
    race(request, request, first)
    assert sql("SELECT count(used_by) FROM coupons") == [1]
    assert sum(returned) == successes


@both_orders
@pytest.mark.parametrize("design", [shapes.forgets_the_key, shapes.charges_through_the_outbox])
def test_before_the_retry_any_relay_has_charged_once_and_is_not_finished(design, first):
    api, request = shapes.race_payments(design, first)
    request()
    shapes.assert_charged_once(api)
    expect("注文が pending のまま", shapes.assert_paid)
