"""在庫のストア。古いトークンの登録と書き込みを拒否する。"""

from track import *


class Store:
    """1 つの商品の在庫。"""

    def __init__(self, disk):
        """disk の記録の続きから始める。"""
        self.stock = INITIAL_STOCK
        self.max = 0  # これまでに受理したか登録した、いちばん大きいトークン
        self.disk = disk
        # 記録は、在庫とトークンである。最後の記録が、いまの状態になる。
        for record in disk.records():
            if len(record) >= 2:
                self.stock, self.max = record[:2]

    def handle(self, request):
        """リクエストを 1 つ処理する。"""
        match request:
            case Read():
                return Value(self.stock)
            case Write(token, value):
                return self.write(token, value)
            case Register(token):
                return self.register(token)
        return Error()

    def register(self, token):
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.save()
        return Value(self.stock)

    def write(self, token, value):
        if token < self.max:
            return Stale(self.max)
        self.max = token
        self.stock = value
        self.save()
        return Ok()

    def save(self):
        """在庫とトークンは 1 件の記録にする。分けると、片方だけが残ることがある。"""
        self.disk.append([self.stock, self.max])
        self.disk.sync()
