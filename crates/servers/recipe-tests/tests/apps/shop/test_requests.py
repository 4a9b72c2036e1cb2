"""どちらのデータベースでも使える短い SQL を、リクエストのトランザクションの中で動かす。"""

from functools import partial
from itertools import count
from unittest.mock import Mock

from django.db import IntegrityError, transaction

from shop import IS_MYSQL, POOL, views
from shop.models import Order
from shop.support import (
    ShopTest,
    execute,
    printed,
    race,
    split,
    statements,
    stocks,
    together,
    winners,
)


class Requests(ShopTest):
    def test_a_rush_of_carts_neither_deadlocks_nor_oversells(self):
        carts = [{42: 1, 43: 2}, {43: 2, 42: 1}] * 30
        sold = together(*(partial(views.checkout, *it) for it in enumerate(carts, 100)))
        self.assertEqual((sum(sold), stocks()), (50, [50, 0]))
        self.assertEqual(Order.objects.filter(pk__gte=100).count(), 50)

    def test_a_request_for_a_missing_row_changes_nothing(self):
        self.assertFalse(views.checkout(100, {42: 1, 99: 1}))
        self.assertEqual(stocks(), [100, 100])
        self.assertFalse(views.reserve(99))
        self.assertFalse(views.pay(99, "card"))
        (use,) = statements("once")
        self.assertEqual(execute(use.replace("1", "99")), 0)

    def test_a_charge_is_rolled_back_with_the_order(self):
        with transaction.atomic():
            for sql in split(printed("charge")):
                execute(sql, order=41, payload="card")
            transaction.set_rollback(True)
        self.assertEqual(execute("SELECT id FROM outbox WHERE order_id = 41"), [])

    def test_an_order_is_sent_to_the_warehouse_once(self):
        (ship,) = statements("ship")
        execute(ship, order=41, payload="{}")
        self.assertRaises(IntegrityError, execute, ship, order=41, payload="{}")
        self.assertEqual(execute("SELECT id FROM outbox WHERE order_id = 41"), ["ship-order-41"])

    def test_the_lock_must_stay_until_every_writer_is_converted(self):
        (take,) = statements("take")
        sell = partial(together, partial(execute, take))
        (read,) = execute("SELECT stock FROM items WHERE id = 42")  # 入荷が、ロックの中で読む
        sell()  # 販売は、ロックを取らなくなった
        execute("UPDATE items SET stock = :stock WHERE id = 42", stock=read + 10)
        self.assertEqual(stocks()[0], 110)
        race(lambda: execute("UPDATE items SET stock = stock + 10 WHERE id = 42"))
        sell()
        self.assertEqual(stocks()[0], 110 + 10 * POOL - 3)

    def test_a_ledger_needs_its_parent_locked_and_not_its_newest_row(self):
        execute("INSERT INTO transfers VALUES (1, 1, 100)")
        newest = "SELECT amount FROM transfers ORDER BY amount LIMIT 1"

        def withdraw(*reads):
            *_, (balance,) = map(execute, reads)
            execute("INSERT INTO transfers VALUES (1, 1, :amount)", amount=balance - 1)

        committed = ["SET TRANSACTION ISOLATION LEVEL READ COMMITTED"] * IS_MYSQL
        race(partial(withdraw, "SELECT id FROM customers FOR UPDATE", newest), committed)
        self.assertEqual(execute(newest), [100 - POOL])
        if not IS_MYSQL:
            race(partial(withdraw, f"{newest} FOR UPDATE"))
            self.assertEqual(execute(newest), [100 - POOL - 1])

    def test_a_coupon_is_used_once(self):
        (use,) = statements("once")
        self.assertEqual(winners(use), 1)
        self.assertEqual(winners(use.replace(" AND used_by IS NULL", "")), POOL)

    def test_a_counter_keeps_the_limit_at_the_default_isolation(self):
        race(lambda: views.reserve(7))
        self.assertEqual(execute("SELECT count(*) FROM reservations"), [3])

    def test_counting_under_a_lock_needs_the_printed_isolation(self):
        *settings, lock, _ = statements("mysql" if IS_MYSQL else "postgres")

        def reserve_as_an_orm_does():
            execute(lock)
            if execute("SELECT count(*) FROM reservations") >= [3]:
                return 0
            return execute("INSERT INTO reservations VALUES (7)")

        self.assertEqual(sum(race(reserve_as_an_orm_does, settings)), 3)
        execute("DELETE FROM reservations")
        self.assertEqual(sum(race(reserve_as_an_orm_does)), POOL if IS_MYSQL else 3)

    def test_opposite_transfers_do_not_deadlock(self):
        together(*[partial(views.transfer, 1, 2, 5), partial(views.transfer, 2, 1, 4)] * 20)
        self.assertEqual(execute("SELECT balance FROM accounts ORDER BY id"), [80, 120])

    def test_a_missing_account_or_an_overdraft_loses_no_money(self):
        for transfer in [(2, 9, 30), (9, 1, 30), (2, 1, 101)]:
            self.assertRaises(IntegrityError, views.transfer, *transfer)
        self.assertEqual(execute("SELECT balance FROM accounts"), [100, 100])

    def test_a_tenant_has_one_unfinished_export(self):
        index, insert = statements("unique")
        self.assertEqual(winners(insert), POOL)
        execute("UPDATE exports SET done = true")
        execute(index)
        self.assertEqual(winners(insert), 1)
        self.assertEqual(execute(insert.replace("7", "8")), 1)
        execute("UPDATE exports SET done = true")
        self.assertEqual(execute(insert), 1)

    def test_a_webhook_is_handled_once_unless_it_fails(self):
        handle = Mock(side_effect=[KeyError, "先", "別のキー"])
        self.assertRaises(KeyError, views.receive, "k", handle)
        self.assertEqual(race(lambda: views.receive("k", handle)), ["先"] * POOL)
        self.assertEqual(views.receive("K", handle), "別のキー")

    def test_the_inbox_key_names_the_payment_and_the_fact(self):
        notices = [("1", "7", "processing"), ("2", "7", "paid"), ("3", "7", "paid")]
        for name, parts, credits in [("event", [0], 2), ("payment", [1], 0), ("fact", [1, 2], 1)]:
            handled = []
            for notice in notices:
                key = "/".join([name, *(notice[it] for it in parts)])
                views.receive(key, partial(handled.append, notice[2]))
            self.assertEqual(handled.count("paid"), credits, name)

    def test_notices_of_one_second_leave_the_latest_state(self):
        states = count(1)

        def fetch():  # 前に読んだ状態が書かれるまで、次のリクエストは読みに来ない
            state = next(states)
            (saved,) = execute("SELECT status FROM subscriptions FOR UPDATE NOWAIT")
            self.assertEqual(int(saved or 0), state - 1)
            return str(state)

        for latest in [POOL, 2 * POOL]:  # 行がないときと、あるとき
            race(lambda: views.refresh_subscription(fetch))
            self.assertEqual(execute("SELECT status FROM subscriptions"), [str(latest)])

    def test_one_replica_sends_the_mail_of_each_day(self):
        days, sent = ["2030-04-01", "2030-04-02"], []
        for day in days * 2:
            together(*[partial(views.remind, day, sent.append)] * 8)
        self.assertEqual(sent, days)
        self.assertEqual(execute("SELECT count(sent_at) FROM sends"), [2])

    def test_a_mail_in_doubt_is_left_for_a_person(self):
        self.assertRaises(OSError, views.remind, "2030-04-01", Mock(side_effect=OSError))
        views.remind("2030-04-01", self.fail)
        self.assertEqual(execute("SELECT sent_at FROM sends"), [None])
