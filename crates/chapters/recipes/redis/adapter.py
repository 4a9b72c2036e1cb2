"""stock.py を lockcheck に操作させる。引数が unguarded なら、在庫をスクリプトを通さずに読み書きする。"""
import sys

import redis

from protocol import NAME, TTL, TTL_MS, address, serve
from stock import Stock

client = redis.Redis(*address(), socket_timeout=TTL, retry=None)
stock = Stock(client, NAME, TTL_MS)
client.hsetnx(stock.data, "amount", 0)
if sys.argv[1:] == ["unguarded"]:
    stock.read = lambda: int(client.hget(stock.data, "amount"))
    stock.write = lambda amount: client.hset(stock.data, "amount", amount) >= 0


def acquire(_wait):
    token = stock.acquire()
    return token is not None and {"token": str(token)}


def read():
    amount = stock.read()
    return amount is not None and {"value": amount}


serve(
    {"acquire": acquire, "renew": stock.renew, "release": stock.release, "read": read, "write": stock.write},
    library="Redis のレシピ",
    kind="lease",
)
