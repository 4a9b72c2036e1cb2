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


def execute(tx, sql, *params):
    with tx.cursor() as cursor:
        cursor.execute(sql, params or None)
        return cursor.fetchall() if cursor.description else None


@contextlib.contextmanager
def transaction():
    with connect(autocommit=False) as tx:
        for statement in ENV["TX_BEGIN"].split(";")[:-1]:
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
        result = "no" if kind in ("Busy", "Lost", "Conflict") else "unknown"
        say(id=request["id"], r=result, msg=f"{kind}: {error}")
