"""本文のコードから条件を外したり、接続の設定を変えたりしたアダプター。本には載せない。

引数は、SQL のディレクトリと、VARIANTS にある名前。
"""
import itertools, os, sys
from functools import partial

from adapter import NAME, SQL, connect, create, serve
from lease import Leases

CLIENT = os.environ["LOCK_CLIENT"]
TEXT = (SQL / "lease.sql").read_text("utf-8")


class Unguarded(Leases):
    """リースは取るが、トークンを登録も比較もしない。導入する前のコードに当たる。"""

    def __init__(self):
        super().__init__(connect(), TEXT.split("-- name: register")[0] + """
            -- name: read
            SELECT stock FROM items WHERE sku = ?;
            -- name: write
            UPDATE items SET stock = ?, version = version + 1 WHERE sku = ?;""")

    def read(self, lease, sku):
        return self._select("read", sku)

    def write(self, lease, sku, stock):
        return self._update("write", stock, sku)


class InTransaction(Leases):
    """UPDATE を、transaction.sql の中で実行する。"""

    def __init__(self, has_timeout):
        super().__init__(connect(), TEXT)
        lines = (SQL / "transaction.sql").read_text("utf-8").splitlines()
        self.lines = [line for line in lines if has_timeout or "timeout" not in line]

    def _update(self, name, *args):
        for line in self.lines:
            if line.startswith("--"):
                is_updated = super()._update(name, *args)
            else:
                self.db.cursor().execute(line)
        return is_updated


class Pooled(Leases):
    """分離レベルが level で、タイムゾーンの違う 2 本の接続を、1 文ごとに取り替える。"""

    def __init__(self, level):
        zones = ["-11:00", "+09:00"] if CLIENT == "A" else ["+13:00", "-05:00"]
        self.pool = itertools.cycle([self.open(level, zone) for zone in zones])
        super().__init__(next(self.pool), TEXT)
        name = f"{NAME}_{CLIENT}_{os.urandom(4).hex()}"
        create(self.db, name)
        lease = self.acquire(name, 30_000)
        # 値を変えない書き込みは、変わった行だけを数えるドライバーでも成功する。
        assert self.write(lease, name, self.read(lease, name))
        # 大文字と小文字だけが違う名前は、別の行である。
        assert self.read(lease, name.upper()) is None
        assert not self.release(lease._replace(name=name.upper()))
        assert self.release(lease)
        if SQL.name == "postgres":
            check_job(name)

    @staticmethod
    def open(level, zone):
        db = connect()
        if SQL.name == "mysql":
            db.cursor().execute(f"SET SESSION TRANSACTION ISOLATION LEVEL {level}")
            db.cursor().execute(f"SET time_zone = '{zone}'")
        else:
            db.execute(f"SET default_transaction_isolation = '{level}'")
            db.execute(f"SET TIME ZONE INTERVAL '{zone}' HOUR TO MINUTE")
        return db

    def _update(self, name, *args):
        self.db = next(self.pool)
        return retried(super()._update, name, *args)

    def _select(self, name, *args):
        self.db = next(self.pool)
        return retried(super()._select, name, *args)


def check_job(name):
    """本文の使用例は、拒否されたあとも、コミットしたあとも、やり直しで入荷を 1 回だけ足す。"""
    from job import add, restock

    leases = Leases(connect(), TEXT)
    inbox = (SQL / "../../transaction/postgres/inbox.sql").read_text("utf-8")
    leases.db.execute(inbox.replace("TABLE", "TEMP TABLE"))
    deliveries = [("first", name, 3), ("second", name, 4)]

    class Overtaken(Leases):
        def read(self, lease, sku):
            stock = super().read(lease, sku)
            assert self.release(lease)
            assert restock(leases, name, deliveries[1:])
            return stock

    assert not add(Overtaken(leases.db, TEXT), leases.acquire(name, 30_000), *deliveries[0])
    assert restock(leases, name, deliveries) and restock(leases, name, deliveries)
    assert leases.read(leases.acquire(name, 30_000), name) == 7


def retried(statement, *args):
    """本文にあるとおり、40001 で失敗した文は送り直す。"""
    while True:
        try:
            return statement(*args)
        except Exception as error:
            if getattr(error, "sqlstate", None) != "40001":
                raise


def old_writer(client):
    return Unguarded() if CLIENT == client else Leases(connect(), TEXT)


LEVELS = ["read-uncommitted", "read-committed", "repeatable-read", "serializable"]
VARIANTS = {
    "unguarded": Unguarded,
    "old-a": partial(old_writer, "A"),
    "old-b": partial(old_writer, "B"),
    "transaction": partial(InTransaction, has_timeout=False),
    "timeout": partial(InTransaction, has_timeout=True),
    **{level: partial(Pooled, level.replace("-", " ")) for level in LEVELS},
}

serve(VARIANTS[sys.argv[2]])
