"""lease.py を使う夜間バッチの全体。PostgreSQL と psycopg 3.3 で動く。

『動かして学ぶ分散ロック』のレシピ。SPDX-License-Identifier: MIT OR Apache-2.0

lease.py、lease-postgres.sql、batch.sql を同じディレクトリに置き、空のデータベースで試す。

    pip install 'psycopg[binary]'
    export DATABASE_URL=postgresql://ユーザー@ホスト/データベース
    psql "$DATABASE_URL" -f lease-postgres.sql -f batch.sql
    python3 batch.py
    psql "$DATABASE_URL" -c 'TABLE items' -c 'TABLE allocations'

在庫は 100 から 92 になり、実行し直しても変わらない。
何台で同時に起動してもよい。リースを取れなかった台は空くのを待ち、残りの注文がなければ正常に終わる。
"""

import contextlib
import os

import psycopg

from lease import POSTGRES, Leases


def connect():
    """新しい自動コミットの接続。

    psycopg には、応答を待つ時間の設定がない。そこで、相手に届かなくなった接続を TCP に切らせる。
    TCP には応えるが黙っているサーバーは、これでは切れず、run_job が within で打ち切る。
    """
    return psycopg.connect(
        os.environ["DATABASE_URL"],
        autocommit=True,
        connect_timeout=3,  # 秒
        keepalives_idle=2,  # 応答を待つ間も、2 秒黙ったら相手を確かめる
        keepalives_interval=1,
        tcp_user_timeout=5000,  # 届かないまま 5 秒たったら切る。Linux でだけ働く
    )


@contextlib.contextmanager
def transaction():
    """トランザクションを始める。COMMIT の前に止まっても、行のロックはサーバーが外す。"""
    with connect() as tx, tx.transaction():
        tx.execute("SET LOCAL lock_timeout = '2s'")
        tx.execute("SET LOCAL idle_in_transaction_session_timeout = '5s'")
        yield tx


def pending():
    """記録のない注文の ID。文字列か整数で返すので、UUID なら id::text と書く。"""
    sql = """SELECT id FROM orders
        WHERE NOT EXISTS (SELECT FROM allocations WHERE order_id = orders.id)
        ORDER BY id"""
    with connect() as db:
        return [order_id for (order_id,) in db.execute(sql)]


def find_order(order_id):
    """注文の商品と個数。"""
    with connect() as db:
        return db.execute("SELECT sku, quantity FROM orders WHERE id = %s", [order_id]).fetchone()


def ship(lease, order_id):
    """1 件の注文に在庫を引き当て、記録と一緒にコミットする。"""
    sku, wanted = find_order(order_id)
    row = lease.read("items", sku=sku)
    # 在庫が足りないことも結果なので、0 個と記録する。例外にすると、ジョブが Failed で終わる。
    allocated = wanted if wanted <= row["stock"] else 0
    with transaction() as tx:
        # 0 個でも write する。足りないという判断も、読んだ行が変わっていれば古いからである。
        lease.write(tx, row, stock=row["stock"] - allocated)
        tx.execute("INSERT INTO allocations VALUES (%s, %s)", [order_id, allocated])
        # 倉庫に依頼するなら、outbox.py の enqueue(tx, キー, 本文) をここで呼ぶ。


if __name__ == "__main__":
    leases = Leases(POSTGRES, connect)
    leases.run_job("shipping", pending, ship, ttl=30, within=600)
