"""拒否されたら None か False を返し、成否が不明なら例外を投げる。"""
import re
import uuid
from typing import NamedTuple


class Lease(NamedTuple):
    name: str
    holder: str
    token: int


class Leases:
    def __init__(self, db, sql):
        """db は psycopg か PyMySQL の接続、sql は lease.sql の中身。"""
        is_pymysql = hasattr(db, "get_autocommit")
        if not (db.get_autocommit() if is_pymysql else db.autocommit):
            raise ValueError("autocommit=True で接続する")
        sql = re.sub(r"\$\d|\?", "%s", sql)
        self.sql = dict(re.findall(r"-- name: (\w+).*\n([^;]+)", sql))
        self.db = db

    def acquire(self, name, ttl_ms):
        holder = str(uuid.uuid4())
        if not self._update("acquire", holder, ttl_ms, name):
            return None
        token = self._select("token", name, holder)
        return None if token is None else Lease(name, holder, token)

    def renew(self, lease, ttl_ms):
        return self._update("renew", ttl_ms, lease.name, lease.holder)

    def release(self, lease):
        return self._update("release", lease.name, lease.holder)

    def read(self, lease, sku):
        self._update("register", lease.token, sku)
        return self._select("read", sku, lease.token)

    def write(self, lease, sku, stock):
        return self._update("write", stock, sku, lease.token)

    def _update(self, name, *args):
        with self.db.cursor() as cursor:
            cursor.execute(self.sql[name], args)
            return cursor.rowcount == 1

    def _select(self, name, *args):
        with self.db.cursor() as cursor:
            cursor.execute(self.sql[name], args)
            row = cursor.fetchone()
            return row[0] if row else None
