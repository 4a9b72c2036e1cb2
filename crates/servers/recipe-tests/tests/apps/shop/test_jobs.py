"""レシピ 2〜5 を import し、店の処理を渡す。"""

import time
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from functools import partial
from importlib import import_module
from unittest import skipUnless
from unittest.mock import Mock, patch

import orders_django
import payments_stripe
import pymysql
import stripe
from django.db import transaction
from django.db.models import F

from shop import IS_MYSQL, views
from shop.models import Item, Order
from shop.support import ShopTest, connect, execute, race, stocks, together, wait_for_waiters

nightly, orders, payments, exclusive = (
    import_module(name + ("_mysql" if IS_MYSQL else ""))
    for name in ["nightly", "orders", "payments", "exclusive"]
)
FIRST_DAY = str(datetime.now(timezone.utc).date() - timedelta(days=3))


def launch(recipe, *arguments):
    """1 台のサーバーで、レシピを 1 回動かす。"""
    with connect() as db:
        return recipe(db, *arguments)


run_daily = partial(launch, nightly.run_daily, "shipping", FIRST_DAY)
process_orders = partial(launch, orders.process_orders)
send_outbox = partial(launch, payments.send_outbox)
run_exclusive = partial(launch, exclusive.run_exclusive, 1001)


def accept(key, payload):
    return "paid", 200, ""


def take_one(tx, *_):
    tx.execute("UPDATE items SET stock = stock - 1 WHERE id = 42")


def take_with_models(order):
    for line in order.lines.order_by("item_id"):
        Item.objects.filter(pk=line.item_id).update(stock=F("stock") - line.quantity)
    order.save()


def then_throw(work):
    def buggy(*arguments):
        work(*arguments)
        raise KeyError("price")

    return buggy


def after(first, work):
    """最初に呼ばれたときだけ、work の前に first を呼ぶ。"""
    pending = [first]

    def delayed(*arguments):
        if pending:
            pending.pop()()
        return work(*arguments)

    return delayed


def a_minute_passes():
    execute("UPDATE outbox SET last_tried_at = last_tried_at - INTERVAL '61' SECOND")


class Jobs(ShopTest):
    def test_work_may_take_long_between_statements(self):
        slow = partial(after, lambda: time.sleep(16))
        results = together(
            lambda: run_daily(slow(nightly.subtract_shipments)),
            lambda: process_orders(slow(orders.take_stock)),
            lambda: send_outbox(slow(accept), take_one),
            lambda: run_exclusive(slow(take_one)),
        )
        self.assertEqual((results, stocks()), ([[], [], [], True], [100 - 8 - 8 - 1 - 1, 99]))

    def test_work_that_throws_leaves_no_write_and_no_lock(self):
        buggy = then_throw(take_one)
        with connect() as db:  # 常駐するアプリケーションは、失敗のあとも接続を閉じない
            self.assertTrue(nightly.run_daily(db, "shipping", FIRST_DAY, buggy))
            self.assertEqual(orders.process_orders(db, buggy), [40, 41])
            self.assertEqual(payments.send_outbox(db, accept, buggy), ["charge-order-40-1"])
            self.assertRaises(KeyError, exclusive.run_exclusive, db, 1001, buggy)
            self.assertEqual(stocks(), [100, 100])
            run_daily(nightly.subtract_shipments)
            run_exclusive(take_one)
        self.assertEqual(stocks(), [91, 100])

    @skipUnless(IS_MYSQL, "PostgreSQL は、エラーのあとの文を受け付けない")
    def test_work_retried_after_a_swallowed_deadlock_is_applied_once(self):
        lock = "SELECT id FROM items WHERE id = {} FOR UPDATE".format

        @transaction.atomic
        def rival():
            for order in range(100, 120):  # MySQL は、変更の少ない側をロールバックする
                execute("INSERT INTO orders (id) VALUES (:id)", id=order)
            execute(lock(43))
            execute(lock(42))

        def lose(tx):
            wait_for_waiters(bool)
            with suppress(pymysql.OperationalError):
                tx.execute(lock(43))

        def swallow(tx, day, *_):
            if str(day) == FIRST_DAY:
                tx.execute(lock(42))
                together(rival, partial(lose, tx))
                take_one(tx)

        failed = run_daily(swallow)
        run_daily(take_one)
        self.assertEqual((len(failed), stocks()), (1, [99, 100]))

    def test_a_second_host_leaves_the_days_to_the_one_at_work(self):
        def second_host():
            self.assertEqual(run_daily(self.fail), [])

        self.assertEqual(run_daily(after(second_host, nightly.subtract_shipments)), [])
        self.assertEqual(stocks(), [92, 100])

    def test_an_order_saved_by_the_orm_is_applied_once(self):
        self.assertEqual(orders_django.process_orders(then_throw(take_with_models)), [40, 41])
        second_host = partial(together, lambda: orders_django.process_orders(take_with_models))
        for _ in range(3):
            self.assertEqual(orders_django.process_orders(after(second_host, take_with_models)), [])
            self.assertEqual(stocks(), [92, 99])

    def test_jobs_on_two_hosts_run_beside_checkouts(self):
        api = Mock(side_effect=accept)
        jobs = [
            lambda: run_daily(nightly.subtract_shipments),
            lambda: process_orders(orders.take_stock),
            lambda: orders_django.process_orders(take_with_models),
            lambda: send_outbox(api, payments.settle_order),
        ]

        def buy(order):
            self.assertTrue(views.checkout(order, {43: 1, 42: 1}) and views.pay(order, "card"))

        calls = []
        for order in range(100, 124):
            calls += [partial(buy, order), *[jobs[order % len(jobs)]] * 2]
        with self.assertNoLogs(level="ERROR"):
            together(*calls)
            together(*jobs, threads=1)
        # この店では、購入とレシピ 3 の両方が在庫を引く。
        self.assertEqual(stocks(), [100 - 8 - 8 - 24 * 2, 100 - 1 - 24 * 2])
        self.assertEqual((api.call_count, Order.objects.filter(payment="paid").count()), (25, 25))

    def test_a_key_changes_only_after_a_declined_card(self):
        execute("DELETE FROM outbox")
        api = Mock(side_effect=[TimeoutError(), ("declined", 402, ""), ("paid", 201, "ch_1")])
        for card, accepted in [("空", 1), ("早すぎる", 0), ("別", 1), ("余計", 0)]:
            self.assertEqual(sum(race(partial(views.pay, 41, card))), accepted)
            send_outbox(api, payments.settle_order)
            a_minute_passes()
        sent = [("charge-order-41-1", "空")] * 2 + [("charge-order-41-2", "別")]
        self.assertEqual([call.args for call in api.call_args_list], sent)
        self.assertEqual(Order.objects.get(pk=41).payment, "paid")

    def test_mail_never_settles_an_order(self):
        def send(key, _):
            return ("sent", 204, "") if key.startswith("mail-") else ("declined", 402, "")

        execute("INSERT INTO outbox (id, order_id, payload) VALUES ('mail-order-40', 40, '')")
        self.assertEqual(send_outbox(send, payments.settle_order), [])
        self.assertEqual(execute("SELECT status FROM outbox ORDER BY id"), [402, 204])
        self.assertEqual(Order.objects.get(pk=40).payment, "declined")

    def test_webhooks_settle_a_pending_order_and_late_ones_undo_nothing(self):
        def webhook(attempt, outcome):
            with connect() as db:
                payments.settle_order(db.cursor(), f"charge-order-40-{attempt}", outcome)
                db.commit()
            return Order.objects.get(pk=40).payment

        send_outbox(lambda *_: ("pending", 200, ""), payments.settle_order)
        self.assertFalse(views.pay(40, "早すぎる"))
        self.assertEqual(webhook(1, "declined"), "declined")
        self.assertTrue(views.pay(40, "別"))
        self.assertEqual(webhook(1, "declined"), "pending")
        self.assertEqual([webhook(2, it) for it in ["paid", "pending", "declined"]], ["paid"] * 3)

    @patch.multiple(stripe, api_key="sk_test", max_network_retries=0)
    @patch("stripe.RequestsClient.request")
    def test_a_decline_that_the_sdk_raises_is_a_decline(self, request):
        for status, body, failed, payment in [
            (402, '{"error": {"type": "card_error"}}', 0, "declined"),
            (200, '{"status": "requires_action"}', 0, "pending"),
            (200, '{"status": "succeeded"}', 0, "paid"),
            (500, '{"error": {"type": "api_error"}}', 1, "pending"),
        ]:
            self.setUp()
            request.return_value = body, status, {}
            left = send_outbox(payments_stripe.charge, payments.settle_order)
            self.assertEqual((len(left), Order.objects.get(pk=40).payment), (failed, payment))
            self.assertEqual(request.call_args.args[2]["Idempotency-Key"], "charge-order-40-1")

    def test_a_connection_inside_a_transaction_is_refused(self):
        for recipe, *arguments in [
            (nightly.run_daily, "shipping", FIRST_DAY),
            (orders.process_orders,),
            (payments.send_outbox, self.fail),
            (exclusive.run_exclusive, 1001),
        ]:
            with connect() as db, self.assertRaisesRegex(RuntimeError, "トランザクションの外"):
                take_one(db.cursor())
                recipe(db, *arguments, take_one)
        self.assertEqual(stocks(), [100, 100])

    def test_a_used_connection_commits_each_poll(self):
        with connect() as db:
            if not IS_MYSQL:
                db.autocommit = True
            for _ in range(5):
                db.cursor().execute("SELECT id FROM items")
                self.assertTrue(exclusive.run_exclusive(db, 1001, take_one))
            self.assertEqual(stocks(), [95, 100])

    def test_an_overtaken_sender_does_not_apply_the_reply_again(self):
        def second_host():
            self.assertEqual(send_outbox(self.fail, take_one), [])
            a_minute_passes()
            send_outbox(accept, take_one)
            self.assertEqual(stocks(), [99, 100])

        self.assertEqual(send_outbox(after(second_host, accept), take_one), [])
        self.assertEqual(stocks(), [99, 100])
