"""レシピ 3 の関数を、ループごと呼ぶ Celery のジョブ。環境変数 STALL の場所で、応答しなくなる。"""

import os
import time

import orders
import psycopg
import redis
from celery import Celery

BROKER = f"redis://127.0.0.1:{os.environ['REDIS_PORT']}"
broker = redis.from_url(BROKER)
app = Celery(broker=BROKER)
if os.environ.get("ACKS_LATE"):
    app.conf.task_acks_late = True
    app.conf.broker_transport_options = {"visibility_timeout": 1}  # 既定の 1 時間を待たない
app.conf.beat_schedule = {"scan": {"task": "process", "schedule": 1}}


def reach(place):
    broker.incr(place)
    if place == os.environ["STALL"]:
        time.sleep(180)


def take_stock(tx, order):
    orders.take_stock(tx, order)
    reach("working")


@app.task(name="process")
def process():
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        orders.process_orders(db, take_stock)
    reach("committed")


@app.task(name="greet")
def greet():
    reach("greeted")
