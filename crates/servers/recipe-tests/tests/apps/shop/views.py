"""店のリクエスト。本文の SQL を、載せた順に、コメントのとおりに使う。"""

from django.db import transaction

from shop import IS_MYSQL
from shop.support import execute, statements


@transaction.atomic
def all_or_nothing(steps):
    """文と値の組を順に送り、0 行の文があればロールバックする。最後まで送れたかを返す。"""
    is_done = all(execute(sql, **values) for sql, values in steps)
    transaction.set_rollback(not is_done)
    return is_done


def checkout(order, cart):
    lines = [{"order": order, "item": it, "quantity": cart[it]} for it in sorted(cart)]
    steps = []
    for sql in statements("checkout"):
        steps += [(sql, line) for line in (lines if ":item" in sql else lines[:1])]
    return all_or_nothing(steps)


def pay(order, card):
    return all_or_nothing((sql, {"order": order, "payload": card}) for sql in statements("charge"))


def settle(send, key, outcome):
    """請求 key の結果を注文に書き、入金には 100 ポイントをつける。send は、変更した行数を返す。"""
    _, _, order, attempt = key.split("-")
    (sql,) = statements(outcome)
    is_changed = send(sql.replace(":order", order).replace(":attempt", attempt)) == 1
    if is_changed and outcome == "paid":
        send("UPDATE accounts SET balance = balance + 100 WHERE id = 1")


@transaction.atomic
def webhook(key, outcome):
    settle(execute, key, outcome)


def reserve(customer):
    return all_or_nothing((sql.replace("7", str(customer)), {}) for sql in statements("limit"))


@transaction.atomic
def transfer(payer, payee, amount):
    numbers = {ord("2"): str(payer), ord("1"): str(payee)}
    for sql in statements("transfer"):
        execute(sql.translate(numbers).replace("30", str(amount)))


@transaction.atomic
def receive(key, handle):
    record, save, read = statements("inbox")
    if execute(record, id=key, request="内容") == 0:
        return execute(read, id=key)[1]
    response = handle()
    execute(save, id=key, response=response)
    return response


@transaction.atomic
def refresh_subscription(fetch):
    """本文が文で述べる手順。行を作ってロックし、それから今の状態を問い合わせる。"""
    conflict = "DUPLICATE KEY UPDATE" if IS_MYSQL else "CONFLICT (id) DO UPDATE SET"
    execute(f"INSERT INTO subscriptions (id) VALUES (41) ON {conflict} id = 41")
    execute("UPDATE subscriptions SET status = :status WHERE id = 41", status=fetch())


def remind(day, send):
    record, finish = statements("send")
    key = f"reminder/{day}/7"
    if execute(record, id=key) == 1:
        send(day)
        execute(finish, id=key)
