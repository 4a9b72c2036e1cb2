"""lease.py を貼ったアプリケーション。プロトコルは、tests/sql/client.rs の先頭にある。"""

import json
import os
import signal
import sys
import threading
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from types import SimpleNamespace

from app import ENV, HOST, PORT, VARIANT, answer, connect, execute, say, statements, transaction
from lease import MYSQL, POSTGRES, Leases, Lost, Refused

dialect = MYSQL if ENV["DB"] == "mysql" else POSTGRES

# ORM を試す VARIANT では、app の transaction を、ORM のトランザクションに差し替える。
# lease.write は psycopg の接続しか受け付けないので、ORM が包んでいる接続を取り出す。
if VARIANT == "sqlalchemy":
    from sqlalchemy import create_engine, orm

    engine = create_engine(f"postgresql+psycopg://postgres@{HOST}:{PORT}/postgres")

    @contextmanager
    def transaction():
        with orm.sessionmaker(engine).begin() as session:
            yield session.connection().connection.driver_connection


if VARIANT == "django":
    import django.conf
    import django.db.transaction

    database = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": "postgres",
        "USER": "postgres",
        "HOST": HOST,
        "PORT": PORT,
    }
    django.conf.settings.configure(DATABASES={"default": database})

    @contextmanager
    def transaction():
        with django.db.transaction.atomic():
            yield django.db.connection.connection


def time_out(*_):
    """RQ のように、シグナルのハンドラーの例外でジョブを打ち切る。"""
    raise TimeoutError("JobTimeout")


# 実行中のジョブの注文。キーは注文の ID である。
orders = {}
# 実行中のジョブが、pending で入れ子に取るリースの名前。取らないなら None である。
inner = None
# 最後に取得したリース。解放のあとの操作も試せるように、release でも消さない。
held = SimpleNamespace(
    lease=None,  # acquire で取得したリース
    end=None,  # その処理を終わらせる Future
    ended=None,  # with_lease が戻ると完了する Future
    row=None,  # 最後に読んだ行
)


def pending():
    """記録のない注文の ID。"""
    if inner:
        # ジョブのリースを持ったまま、もう 1 つ取得する。すぐに解放するので、秒数に意味はない。
        leases.with_lease(inner, lambda _: None, ttl=30, within=30)
    with connect() as db:
        return [order_id for order_id in orders if not is_recorded(db, order_id)]


def is_recorded(db, order_id):
    """注文が、処理済みとして記録されているか。"""
    return bool(execute(db, "SELECT 1 FROM inbox WHERE id = %s", order_id))


def record(tx, order_id):
    """注文を処理済みとして記録する。"""
    execute(tx, "INSERT INTO inbox (id) VALUES (%s)", order_id)


def allocate(stock, order):
    """引き当てたあとの在庫を返す。計算の代わりに、テストが決めた order.sql を実行する。"""
    with connect() as db:
        execute(db, order.sql)
    return stock - order.count


# ANCHOR: call
leases = Leases(dialect, connect)  # POSTGRES か MYSQL


def run(name, ttl, within):  # どちらも秒
    leases.run_job(name, pending, ship, ttl=ttl, within=within)


def ship(lease, order_id):
    order = orders[order_id]
    row = lease.read("items", sku=order.sku)
    stock = allocate(row["stock"], order)
    with transaction() as tx:
        lease.write(tx, row, stock=stock)
        record(tx, order_id)
    # ANCHOR_END: call


def acquire(name, ttl, within):
    """別のスレッドで with_lease の処理に入り、release が届くまでそこにとどまる。"""
    granted = Future()  # 取得できたら、応答に足す項目が入る
    end = Future()  # release が、処理を失敗させるかどうかを入れる
    ended = Future()  # 取得のあとで with_lease が戻ると、その結果が入る

    def work(lease):
        # 応答の直後に届く操作が使うので、granted より先に入れる。
        held.lease = lease
        held.end = end
        held.ended = ended
        granted.set_result({"token": str(lease.token)})
        stay(lease, end)

    def hold():
        try:
            leases.with_lease(name, work, ttl=ttl, within=within)
            ended.set_result(None)
        except Exception as error:
            # 取得の前の失敗は acquire に、あとの失敗は release に返す。
            awaited = ended if granted.done() else granted
            awaited.set_exception(error)

    threading.Thread(target=hold, daemon=True).start()
    return granted.result()


def stay(lease, end):
    """リースを失うか、release が届くまで待つ。"""
    # Event と Future は同時には待てないので、5 ミリ秒ごとに両方を調べる。
    while not end.done():
        if lease.lost.wait(0.005):
            say(ev="lost")
            lease.check()  # Lost を投げて、処理を抜ける
    if end.result():
        raise ZeroDivisionError("わざと失敗")


def write(request):
    """1 つのトランザクションで、最後に読んだ行を 1 + again 回書く。"""
    changes = {request.get("column", "stock"): request["value"]}
    with transaction() as tx:
        for _ in range(1 + request.get("again", 0)):
            held.lease.write(tx, held.row, **changes)


def expect_refusal_in_pipeline():
    """psycopg のパイプラインの接続を write に渡し、拒否されなければ例外を投げる。"""
    with suppress(Refused), connect() as db, db.pipeline():
        db.execute("SELECT 1")  # 応答を待つ接続は、トランザクションの中に見える
        held.lease.write(db, held.row, stock=0)
        raise AssertionError("パイプラインの中で書き込めた")


def write_outside_transaction():
    """トランザクションでない接続を順に渡す。最後の、自動コミットの接続でのエラーを伝える。"""
    if dialect is POSTGRES:
        expect_refusal_in_pipeline()
    with connect() as db:
        held.lease.write(db, held.row, stock=0)


def check_in_child(request):
    """fork した子プロセスから、親のリースを確かめる。子が先に応答し、親の応答はそのあとに出る。"""
    pid = os.fork()
    if pid == 0:
        answer(request, lambda _: held.lease.check())
        os._exit(0)
    os.wait()


def serve(request):
    """request の操作を行い、応答に足す項目があれば返す。"""
    global inner
    name = request.get("name", ENV["LOCK_NAME"])
    # リクエストはミリ秒で、lease.py は秒で指定する。within の既定値は、テストの途中では過ぎない。
    ttl = request.get("ttl", int(ENV["LOCK_TTL_MS"])) / 1000
    within = request.get("within", 600_000) / 1000
    match request["op"]:
        case "acquire":
            return acquire(name, ttl, within)
        case "job":
            inner = request.get("inner")
            orders.clear()
            orders.update({it["id"]: SimpleNamespace(**it) for it in request["orders"]})
            run(name, ttl, within)
        case _:
            return serve_held(request, name)


def serve_held(request, name):
    """acquire で取得したリースへの操作を行う。name は、既定で読む行の sku である。"""
    if not held.lease:
        raise Lost("取得していない")
    match request["op"]:
        case "release":
            # 2 回目の release には、1 回目と同じ結果を返す。
            if not held.end.done():
                held.end.set_result(request.get("fail"))
            held.ended.result()
        case "check":
            held.lease.check()
        case "read":
            key = request.get("key", {"sku": name})
            held.row = held.lease.read(request.get("table", "items"), **key)
            return {"value": held.row["stock"]}
        case "write":
            write(request)
        case "bare":
            write_outside_transaction()
        case "fork":
            check_in_child(request)
        case unknown:
            raise ValueError(f"知らない操作: {unknown}")


def set_up_tables():
    """環境変数 SETUP の文で、テーブルと行を用意する。"""
    # ほかのプロセスが先に済ませた文は失敗するが、それでよい。
    for statement in statements("SETUP"):
        with suppress(Exception), connect() as db:
            execute(db, statement.replace("{name}", ENV["LOCK_NAME"]))


def main():
    """テーブルを用意してから、標準入力のリクエストを 1 行ずつ受け付ける。"""
    set_up_tables()
    signal.signal(signal.SIGALRM, time_out)
    say(ev="ready", v=1, kind="auto", can=["check", "lost", "read", "write"])
    for line in sys.stdin:
        request = json.loads(line)
        if "alarm" in request:  # ハンドラーは、メインのスレッドでしか動かない
            signal.alarm(request["alarm"])
            answer(request, serve)
        else:
            # 取得やジョブが止まっている間も、次のリクエストを受け付ける。
            threading.Thread(target=answer, args=(request, serve), daemon=True).start()
    # リースを持ったままのスレッドがあっても終わる。
    os._exit(0)


main()
