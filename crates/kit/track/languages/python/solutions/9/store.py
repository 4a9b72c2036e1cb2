"""在庫のストア。古いトークンを拒否し、同じ注文は 1 回だけ反映する。"""

from track import *


class Store:
    """1 つの商品の在庫。"""

    def __init__(self, disk):
        """disk の記録の続きから始める。"""
        self.stock = INITIAL_STOCK
        self.max = 0  # これまでに受理したか登録した、いちばん大きいトークン
        self.applied = set()  # 反映した注文の ID
        self.disk = disk
        # 記録は、在庫とトークンである。注文を反映したときは、その ID が続く。
        for record in disk.records():
            if len(record) >= 2:
                self.stock, self.max = record[:2]
                self.applied.update(record[2:])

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
                return self.write(token, value, order)
        return Error()

    def register(self, token):
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.save()
        return Value(self.stock)

    def write(self, token, value, order=None):
        if order in self.applied:
            return Ok()
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.stock = value
        if order is not None:
            self.applied.add(order)
        self.save(order)
        return Ok()

    def save(self, order=None):
        """在庫、トークン、注文の ID は 1 件の記録にする。分けると、一部だけが残る。"""
        record = [self.stock, self.max]
        if order is not None:
            record.append(order)
        self.disk.append(record)
        self.disk.sync()
