"""adapter.py と shop.py に共通の、アプリケーションの側の接続とトランザクション。"""

import contextlib
import json
import os
import sys

ENV = os.environ
HOST, PORT = ENV["LOCK_ADDRS"].split(":")
# テストが選ぶ、接続やトランザクションの作り方。
VARIANT = ENV.get("VARIANT")


def connect(autocommit=VARIANT != "manual"):
    """新しい接続。VARIANT の manual は、わざと自動コミットを切った、誤った設定である。"""
    server = {"host": HOST, "port": int(PORT), "user": ENV["DB_USER"], "autocommit": autocommit}
    # 起動を軽くするために、使うほうのドライバーだけを読み込む。
    if ENV["DB"] == "mysql":
        import pymysql

        return pymysql.connect(**server, database="test", ssl_disabled=True)
    import psycopg

    return psycopg.connect(**server, dbname="postgres", sslmode="disable", gssencmode="disable")


def statements(name):
    """環境変数 name にある SQL を、文に分ける。最後の ; の後ろに、文はない。"""
    return ENV[name].split(";")[:-1]


def execute(tx, sql, *params):
    """文を実行し、結果の行を返す。行を返さない種類の文では、None を返す。"""
    with tx.cursor() as cursor:
        # 値がなければ None を渡す。空のタプルでは、文の中の % がプレースホルダーとみなされる。
        cursor.execute(sql, params or None)
        return cursor.fetchall() if cursor.description else None


@contextlib.contextmanager
def transaction():
    """新しい接続でトランザクションを始める。接続は使い捨てなので、TX_BEGIN の設定は戻さない。"""
    with connect(autocommit=False) as tx:
        for statement in statements("TX_BEGIN"):
            execute(tx, statement)
        yield tx
        tx.commit()


def say(**line):
    """どのスレッドから呼んでも行が混ざらないように、1 回の write で書く。"""
    sys.stdout.write(json.dumps(line) + "\n")
    sys.stdout.flush()


def answer(request, run):
    """run(request) の結果か例外を、応答にする。"""
    try:
        fields = run(request) or {}
        say(id=request["id"], r="yes", **fields)
    except Exception as error:
        kind = type(error).__name__
        # 拒否と分かるのは、この 3 種類だけである。ほかは、実行されたかどうかが分からない。
        result = "no" if kind in ("Busy", "Lost", "Conflict") else "unknown"
        say(id=request["id"], r=result, msg=f"{kind}: {error}")
