"""ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。"""

from track import *


def run(io, name, order):
    """注文を 1 件処理する。"""
    token = acquire(io, name)
    read = io.ask(Read())
    if isinstance(read, Value):
        for _ in range(order.boxes):
            io.inspect()
        value = max(read.value - order.quantity, 0)
        io.ask(Write(token, value))
        io.ship(order.quantity)
    io.ask(Release(name, token))


def acquire(io, name):
    """取得できるまで、少し待ってはやり直す。"""
    while True:
        match io.ask(Acquire(name)):
            case Granted(token):
                return token
        io.sleep(100)
