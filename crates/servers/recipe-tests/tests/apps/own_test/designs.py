"""載せたテストに、ship の代わりに渡す設計。"""

import os
import threading
from contextlib import suppress

import django
import psycopg
import redis
from django.conf import settings
from django.db import models, transaction
from pausing_django import call_pausing

LOCK = "lock:demo:42"


def read(db, clause=""):
    return db.execute(f"SELECT stock FROM demo_items {clause}").fetchone()[0]


def write(db, stock, quantity, clause=""):
    with db.transaction():
        if db.execute(f"UPDATE demo_items SET stock = {stock - quantity} {clause}").rowcount == 0:
            return False
        db.execute("INSERT INTO demo_shipments VALUES (%s)", [quantity])
        return True


def checked(db, cache, quantity):
    with cache.lock(LOCK, timeout=30) as lock:
        stock = read(db)
        if lock.owned():
            write(db, stock, quantity)


def renewed(db, cache, quantity):
    def renew():
        with suppress(redis.exceptions.LockError):
            while not ended.wait(0.01):
                lock.reacquire()

    ended = threading.Event()
    with cache.lock(LOCK, timeout=30, thread_local=False) as lock:
        threading.Thread(target=renew, daemon=True).start()
        write(db, read(db), quantity)
        ended.set()


def token(db, cache, quantity, registers=False):
    """version のカラムに、トークンを入れる。"""
    with cache.lock(LOCK, timeout=30, raise_on_release_error=False):
        mine = cache.incr("tokens")
        fence = f"version = {mine} WHERE version <= {mine}"
        if registers:
            db.execute(f"UPDATE demo_items SET {fence}")
        return write(db, read(db), quantity, f", {fence}")


def registered(db, cache, quantity):
    """拒否されたら取得からやり直すので、止まっている相手のロックを待つことがある。"""
    assert any(token(db, cache, quantity, registers=True) for _ in range(2))


def for_update(db, cache, quantity):
    with cache.lock(LOCK, timeout=30), db.transaction():
        write(db, read(db, "FOR UPDATE"), quantity)


def nowait(db, cache, quantity):
    with cache.lock(LOCK, timeout=30), suppress(psycopg.errors.LockNotAvailable), db.transaction():
        write(db, read(db, "FOR UPDATE NOWAIT"), quantity)


options = psycopg.conninfo.conninfo_to_dict(os.environ["RACE_DATABASE_URL"])
database = {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "OPTIONS": options}
settings.configure(DATABASES={"default": database})
django.setup()


class Items(models.Model):
    stock = models.IntegerField()

    class Meta:
        app_label = "demo"


def orm(db, cache, quantity):
    def ship():
        with cache.lock(LOCK, timeout=30), transaction.atomic():
            item = Items.objects.get(pk=42)
            item.stock -= quantity
            item.save()
            db.execute("INSERT INTO demo_shipments VALUES (%s)", [quantity])

    call_pausing(ship)
