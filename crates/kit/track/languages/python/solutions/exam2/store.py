"""在庫のストア。古いトークンを拒否し、注文を引き受けるかを 1 回だけ決める。"""

from track import *


class Store:
    """1 つの商品の在庫。"""

    def __init__(self, disk):
        """disk の記録の続きから始める。"""
        self.stock = INITIAL_STOCK
        self.max = 0  # これまでに受理したか登録した、いちばん大きいトークン
        self.decided = {}  # 注文の ID と、それを引き受けたか
        self.disk = disk
        # 記録は、在庫とトークンである。注文を決めたときは、その ID と、
        # 決定(引き受けたなら 1、キャンセルしたなら 0)が続く。
        for record in disk.records():
            if len(record) >= 2:
                self.stock, self.max = record[:2]
            if len(record) == 4:
                self.decided[record[2]] = record[3] == 1

    def handle(self, request):
        """リクエストを 1 つ処理する。"""
        match request:
            case Read():
                return Value(self.stock)
            case Write(token, value):
                return self.write(token, value)
            case Register(token):
                return self.register(token)
            case Apply(token, value, order):
                return self.apply(token, value, order)
        return Error()

    def register(self, token):
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.save()
        return Value(self.stock)

    def apply(self, token, value, order):
        """在庫を変えない APPLY は、注文をキャンセルする。決定は、あとから変えない。"""
        if order not in self.decided:
            if token < self.max:
                return Stale(self.max)
            # write は在庫を書き換え、決定も一緒に保存するので、その前に決める。
            # トークンは上で確かめたので、write が拒否することはない。
            self.decided[order] = value != self.stock
            self.write(token, value, order)
        return Ok() if self.decided[order] else Refused()

    def write(self, token, value, order=None):
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.stock = value
        self.save(order)
        return Ok()

    def save(self, order=None):
        """在庫、トークン、注文の決定は 1 件の記録にする。分けると、一部だけが残る。"""
        record = [self.stock, self.max]
        if order is not None:
            record += [order, int(self.decided[order])]
        self.disk.append(record)
        self.disk.sync()
