"""MySQL の上の Django を載せたフックで止め、別の接続の GET_LOCK を取り上げる。"""

import os
from contextlib import suppress
from functools import partial

import django
import pymysql
import pytest
from django.conf import settings
from django.db import models, transaction
from pausing_django import call_pausing
from racing import both_orders, race

PORT = int(os.environ["MYSQL_PORT"])
connect = partial(pymysql.connect, host="127.0.0.1", port=PORT, user="root", autocommit=True)
pymysql.install_as_MySQLdb()
database = {"NAME": "test", "USER": "root", "HOST": "127.0.0.1", "PORT": PORT}
settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.mysql", **database}})
django.setup()


class Items(models.Model):
    stock = models.IntegerField()

    class Meta:
        app_label = "demo"


def ship(items, quantity):
    with suppress(pymysql.Error), connect() as own:
        own.query("DO GET_LOCK('stock', 20)")
        with transaction.atomic():
            item = items.get(pk=42)
            item.stock -= quantity
            item.save()


def kill_the_holder():
    with connect() as db, db.cursor() as cursor:
        cursor.execute("SELECT IS_USED_LOCK('stock')")
        cursor.execute("KILL %s", cursor.fetchone())
    return True


@both_orders
@pytest.mark.parametrize("locks_the_row", [False, True])
def test_the_hook_stops_a_before_its_write(locks_the_row, first):
    with connect(database="test") as db:
        db.query("DROP TABLE IF EXISTS demo_items")
        db.query("CREATE TABLE demo_items AS SELECT 42 AS id, 100 AS stock")
    items = Items.objects.select_for_update() if locks_the_row else Items.objects
    a, b = (partial(call_pausing, ship, items, quantity) for quantity in [3, 5])
    race(a, b, first, kill_the_holder)
    lost = {"B": 97, "A": 95}[first]
    assert call_pausing(Items.objects.get).stock == (92 if locks_the_row else lost)
