"""ワーカー。ロックの下で注文を検品し、在庫を引いて出荷する。"""

from dataclasses import dataclass

from track import *


@dataclass
class Lease:
    """ワーカーから見たリース。"""

    name: str
    token: int
    deadline: int  # 自分の時計でこの時刻までなら、サーバーでもまだ失効していない


def run(io, worker, order):
    """注文を 1 件処理する。拒否されたら、取得からやり直す。"""
    while True:
        # 取得ごとに名前を変える。前の取得やほかのプロセスと、取り違えない。
        name = io.unique(worker)
        lease = acquire(io, name)
        is_done = process(io, lease, order)
        io.ask(Release(name, lease.token))
        if is_done:
            return
        io.sleep(100)


def process(io, lease, order):
    """書き込みが受理されたら、出荷して True を返す。"""
    read = io.ask(Register(lease.token))
    if not isinstance(read, Value):
        return False
    for _ in range(order.boxes):
        if not keep(io, lease, order.inspection):
            return False
        io.inspect()
    value = max(read.value - order.quantity, 0)
    if io.ask(Write(lease.token, value)) != Ok():
        return False
    io.ship(order.quantity)
    return True


def acquire(io, name):
    """取得できるまで、少し待ってはやり直す。"""
    while True:
        asked = io.now()
        match io.ask(Acquire(name)):
            case Granted(token, left):
                return Lease(name, token, deadline(asked, left))
            # 前に送った取得が成功していて、その応答だけが失われた。
            case Busy(holder, token, left) if holder == name:
                return Lease(name, token, deadline(asked, left))
        io.sleep(100)


def keep(io, lease, needed):
    """リースがあと needed は続くようにする。できなければ False を返す。"""
    asked = io.now()
    if asked + needed <= lease.deadline:
        return True
    reply = io.ask(Renew(lease.name, lease.token))
    if isinstance(reply, Granted):
        lease.deadline = deadline(asked, reply.left)
    # 応答を待つ間にも時間は過ぎたので、時計を読み直す。
    return io.now() + needed <= lease.deadline


def deadline(asked, left):
    """リクエストを送る前の時刻 asked から数え、時計の遅れに備えて 2 割を引く。"""
    return asked + left * 8 // 10
