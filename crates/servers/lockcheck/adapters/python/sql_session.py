"""接続に結びついたロック。引数が postgres なら勧告的ロックを、mysql なら GET_LOCK を使う。"""

import sys
from contextlib import suppress

from protocol import NAME, TTL, address, serve

host, port = address()
# データベースごとに、SQL と接続の方法を決める。どちらの取得も、待たずに成否を返す。
if sys.argv[1] == "postgres":
    import pg8000.dbapi

    # 勧告的ロックのキーは整数なので、名前のハッシュ値を使う。
    ACQUIRE = "SELECT pg_try_advisory_lock(hashtextextended(%s, 0))"
    RELEASE = "SELECT pg_advisory_unlock(hashtextextended(%s, 0))"

    def connect():
        connection = pg8000.dbapi.connect(
            "postgres", host=host, port=port, ssl_context=False, timeout=TTL
        )
        connection.autocommit = True
        return connection
else:
    import pymysql

    ACQUIRE = "SELECT GET_LOCK(%s, 0)"
    RELEASE = "SELECT RELEASE_LOCK(%s)"

    def connect():
        return pymysql.connect(
            host=host, port=port, user="root", ssl_disabled=True, autocommit=True, read_timeout=TTL
        )


class Lock:
    """1 本の接続と、その接続でロックを持っているかどうか。"""

    def __init__(self):
        self.connection = connect()
        self.held = False

    def ask(self, statement, *parameters):
        """SQL を実行し、結果を真偽で返す。前の失敗で接続を捨てていたら、接続し直す。"""
        try:
            if self.connection is None:
                self.connection = connect()
            cursor = self.connection.cursor()
            cursor.execute(statement, parameters)
            return bool(cursor.fetchone()[0])
        except Exception:
            # 結果の分からない接続は、ロックを持っているおそれがある。閉じれば、サーバーが解放する。
            # 接続し直すのに失敗して connection が None のときの例外も、ここで無視する。
            with suppress(Exception):
                self.connection.close()
            self.connection = None
            self.held = False
            raise

    def check(self):
        """取得した接続が生きていれば、まだ持っている。"""
        return self.held and self.ask("SELECT 1")

    def acquire(self, _wait):
        """待たずに取得を試みる。"""
        # 同じ接続で重ねて取得すると、同じ回数だけ解放しなければならなくなる。
        if self.check():
            return False
        self.held = self.ask(ACQUIRE, NAME)
        return self.held

    def release(self):
        """解放する。この接続が持っていなければ、サーバーが偽か NULL を返す。"""
        self.held = False
        return self.ask(RELEASE, NAME)


lock = Lock()
serve({"acquire": lock.acquire, "release": lock.release, "check": lock.check}, kind="session")
