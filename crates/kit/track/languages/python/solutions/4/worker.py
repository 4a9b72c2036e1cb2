"""ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。"""

from track import *


def run(io, name, order):
    """注文を 1 件処理する。拒否されたら、取得からやり直す。"""
    while True:
        token = acquire(io, name)
        is_done = process(io, token, order)
        io.ask(Release(name, token))
        if is_done:
            return
        io.sleep(100)


def process(io, token, order):
    """書き込みが受理されたら、出荷して True を返す。"""
    read = io.ask(Read())
    if not isinstance(read, Value):
        return False
    for _ in range(order.boxes):
        io.inspect()
    value = max(read.value - order.quantity, 0)
    if io.ask(Write(token, value)) != Ok():
        return False
    io.ship(order.quantity)
    return True


def acquire(io, name):
    """取得できるまで、少し待ってはやり直す。"""
    while True:
        match io.ask(Acquire(name)):
            case Granted(token):
                return token
        io.sleep(100)
