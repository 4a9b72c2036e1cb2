"""PostgreSQL か MySQL の 1 行をリースにして、バッチを 1 台で最後まで動かす。

『動かして学ぶ分散ロック』のレシピ、バージョン 3.0.0。SPDX-License-Identifier: MIT OR Apache-2.0
Python 3.10 以上。psycopg 3.3(PostgreSQL 15)と、PyMySQL 1.2(MySQL 8.4、InnoDB)で確かめた。

入口は Leases.run_job である。そのまま動く呼び出し側の全体は、同じレシピの batch.py にある。

テーブルは lease-postgres.sql か lease-mysql.sql で作り、守るテーブルには fence_token と version を
足す(どちらも BIGINT NOT NULL DEFAULT 0)。その行を書くほかのコードも、version を 1 増やす。
読んだ値から計算して書くコードは、さらに version を比べるか、FOR UPDATE で読む。
アプリケーションのトランザクションには、ロック待ちとアイドルのタイムアウトをつける。
つけないと、COMMIT の前に止まった持ち主が、行をロックし続ける。
"""

import collections
import contextlib
import contextvars
import dataclasses
import importlib
import inspect
import logging
import os
import queue
import random
import re
import threading
import time
import uuid


@dataclasses.dataclass(frozen=True)
class Dialect:
    """データベースによって違う文。:名前 には値が、{名前} には検査した識別子が入る。"""

    driver: str
    quote: str
    create: str  # リースの行がなければ作る
    acquire: str  # 期限が切れていれば持ち主になり、トークンを 1 増やす
    renew: str  # まだ持ち主なら、期限を延ばす
    register: str  # 守る行にトークンを登録し、古い持ち主が書けないようにする
    start: str  # ジョブの開始を、job_runs に記録する
    finish: str  # ジョブの終了とエラーを、job_runs に記録する


POSTGRES = Dialect(
    driver="psycopg",
    quote='"',
    create="INSERT INTO leases (name) VALUES (:name) ON CONFLICT DO NOTHING",
    acquire="""UPDATE leases SET holder = :holder, token = token + 1,
        expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
        WHERE name = :name AND expires_at <= clock_timestamp()""",
    renew="""UPDATE leases SET expires_at = clock_timestamp() + :ms * INTERVAL '1 ms'
        WHERE name = :name AND holder = :holder AND expires_at > clock_timestamp()""",
    # 自動コミットでは SET LOCAL を使えないので、同じ文の set_config でロック待ちを制限する。
    # 制限しないと、あきらめた read の文がサーバーで待ち続け、接続を使い切る
    register="""UPDATE {table} SET fence_token = :token
        FROM set_config('lock_timeout', '2s', true)
        WHERE {key} AND fence_token < :token""",
    start="INSERT INTO job_runs (id, name) VALUES (:run, :name) ON CONFLICT DO NOTHING",
    finish="UPDATE job_runs SET finished_at = now(), error = :error WHERE id = :run",
)
MYSQL = Dialect(
    driver="pymysql",
    quote="`",
    create="INSERT IGNORE INTO leases (name) VALUES (:name)",
    acquire="""UPDATE leases SET holder = :holder, token = token + 1,
        expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
        WHERE name = :name AND expires_at <= UTC_TIMESTAMP(6)""",
    renew="""UPDATE leases SET expires_at = UTC_TIMESTAMP(6) + INTERVAL :ms * 1000 MICROSECOND
        WHERE name = :name AND holder = :holder AND expires_at > UTC_TIMESTAMP(6)""",
    # MySQL のロック待ちは、connect が返す接続の設定で制限する
    register="UPDATE {table} SET fence_token = :token WHERE {key} AND fence_token < :token",
    start="INSERT IGNORE INTO job_runs (id, name) VALUES (:run, :name)",
    finish="UPDATE job_runs SET finished_at = UTC_TIMESTAMP(6), error = :error WHERE id = :run",
)
# 取得できていれば、そのトークンを読む。
TOKEN = "SELECT token FROM leases WHERE name = :name AND holder = :holder"
# expires_at の既定値は過去の時刻なので、そこへ戻せばリースが空く。
RELEASE = """UPDATE leases SET holder = NULL, expires_at = DEFAULT
    WHERE name = :name AND holder = :holder"""
# リースのトークンを、守る行で見た値まで進める。次の取得が、それを追い越す。
CATCH_UP = """UPDATE leases SET token = :seen
    WHERE name = :name AND holder = :holder AND token < :seen"""
READ = "SELECT * FROM {table} WHERE {key}"
# ANCHOR: write
WRITE = """UPDATE {table} SET {changes} version = version + 1
    WHERE {key} AND fence_token = :token AND version = :version"""
# ANCHOR_END: write

TRIES = 5  # 1 つの注文を、あきらめるまでに試す回数
LIMIT = 3.0  # リース用の接続での 1 つの操作を、あきらめるまでの秒数
PAUSE = 0.1  # その操作をリトライする間隔
BACKOFF = 1.0  # 取得や注文をやり直すまでに待つ秒数の目安
RENEW_AT = 1 / 3  # 延長する時点(TTL に対する割合)
STOP_AT = 0.8  # 延長できないまま、処理に中止を知らせる時点
EXAMPLES = 5  # あきらめた注文のうち、メッセージに挙げる件数
HOUR = 3600
DAY = 24 * HOUR
MAX_NAME_BYTES = 200
MIN_TTL = 1
MAX_TTL = HOUR
MAX_WITHIN = 7 * DAY
MYSQL_IN_TRANSACTION = 1  # server_status のうち、トランザクションの中で立つビット

log = logging.getLogger(__name__)
# 外側のリースの名前と、保持できる期限。
_held = contextvars.ContextVar("held", default={})  # noqa: B039 書き換えず、辞書ごと置き換える


class LeaseError(Exception):
    """このファイルのエラー。"""


class Failed(LeaseError):
    """run_job が、すべての注文を終えられなかった。人に知らせる。"""


class Refused(LeaseError):
    """安全に実行できない使い方か、設定の誤り。やり直しても変わらない。"""


class Missing(Refused):
    """その行がない。"""


class Conflict(LeaseError):
    """読んだあとで行が変わった。ロールバックして、read からやり直す。"""


class Busy(LeaseError):
    """ほかに持ち主がいる。処理は始めていない。"""


class Lost(LeaseError):
    """リースを失ったか、期限が近い。理由はメッセージにある。"""


class Unavailable(LeaseError):
    """データベースが応答しないか、ロックが空かない。"""


ADD_COLUMNS = "守るテーブルには、fence_token と version を BIGINT NOT NULL DEFAULT 0 で足す"
# PostgreSQL の SQLSTATE と MySQL のエラー番号ごとの、種類と直し方。
ERRORS = [
    (("42P01", 1146), Refused, "テーブルがない。leases と job_runs は、レシピの SQL で作る"),
    (("42703", 1054), Refused, "カラムがない。名前を確かめる。" + ADD_COLUMNS),
    (("42501", 1142, 1143), Refused, "権限がない。SELECT、INSERT、UPDATE を GRANT する"),
    (("22P02", "42804", "42883", 1292), Refused, "値の型が、カラムと合わない"),
    (("55P03", 1205), Unavailable, "行のロックが空かない。開いたままのトランザクションを調べる"),
    (("40001", "40P01", 1213), Conflict, "ほかのトランザクションと競合した"),
]


class Leases:
    """リースの下で処理を実行する入口。スレッドの間で共有してよい。"""

    def __init__(self, dialect, connect):
        """dialect は POSTGRES か MYSQL、connect は autocommit=True の新しい接続を返す関数。"""
        if not (isinstance(dialect, Dialect) and callable(connect)):
            raise Refused("Leases には、POSTGRES か MYSQL と、接続を作る関数を渡す")
        self._dialect = dialect
        self._connect = connect

    def run_job(self, name, pending, handle, *, ttl, within):
        """全注文を 1 回ずつ処理して戻るか、within 秒(と記録の LIMIT 秒)までに Failed を投げる。

        pending() は、記録のない注文の ID(文字列か整数)を、プライマリから読んですべて返す。
        handle(lease, id) は、write と注文の記録を 1 つのトランザクションでコミットする。
        記録は ID を主キーとする INSERT にし、例外は握りつぶさない。
        どちらの関数も、別のスレッドで呼ぶ。
        """
        _validate(name, ttl, within)
        with contextlib.closing(_Database(self._dialect, self._connect)) as db:
            _Job(db, name, ttl, within, pending, handle).run()

    def with_lease(self, name, work, *, ttl, within):
        """リースを 1 回だけ取りにいき、最長 within 秒まで延長しながら work(lease) を実行する。

        待たず、やり直さず、記録もしない。
        work が最後まで進んだなら、途中で失っていても、その値を返す。
        """
        _validate(name, ttl, within)
        with contextlib.closing(_Database(self._dialect, self._connect)) as db:
            lease = Lease(db, name, ttl, _deadline_after(within))
            return lease._hold(work)


def _validate(name, ttl, within):
    if not (isinstance(name, str) and 1 <= len(name.encode()) <= MAX_NAME_BYTES):
        raise Refused(f"リースの名前は、1〜{MAX_NAME_BYTES} バイトの文字列にする")
    if not (MIN_TTL <= ttl <= MAX_TTL and 0 < within <= MAX_WITHIN):
        raise Refused(
            f"ttl は {MIN_TTL} 秒から {MAX_TTL / HOUR:g} 時間まで、"
            f"within は {MAX_WITHIN / DAY:g} 日までの秒数にする"
        )
    if name in _held.get():
        raise Refused(f"リース {name} は入れ子にできない。外側の lease を渡して使う")


def _deadline_after(within):
    """外側のジョブが Failed になったあとで書かないよう、入れ子のリースは外側の期限までにする。"""
    return min([time.monotonic() + within, *_held.get().values()])


class _Job:
    """run_job の 1 回の実行。期限まで、リースを取り直しては残りの注文を処理する。"""

    def __init__(self, db, name, ttl, within, pending, handle):
        self.db = db
        self.name = name
        self.ttl = ttl
        self.pending = pending
        self.handle = handle
        self.deadline = _deadline_after(within)
        # 文の :名前 に入る値。複数の文にまとめて渡すので辞書にし、文は必要な名前だけを使う。
        # holder は直前の試行のリースを指し、attempt が書き換える。空のうちは、何も解放されない
        self.args = {"name": name, "run": str(uuid.uuid4()), "holder": ""}
        self.failures = collections.Counter()  # 注文ごとの、失敗した回数
        self.settled = set()  # 成功か Refused で結果が決まり、もう試さない注文
        self.reasons = {}  # 注文ごとの、pending に残っている理由
        # 次の 2 つは、期限を過ぎたときに Failed のメッセージに入れる
        self.step = "リースの取得"
        self.last_error = "なし"

    def run(self):
        """ジョブを実行し、成功しても失敗しても、結果を job_runs に記録する。"""
        try:
            self.keep_trying()
        except BaseException as error:
            self.release_and_record(_describe(error))
            raise
        self.release_and_record(None)

    def keep_trying(self):
        """成功するまで attempt を繰り返す。期限が来るか、やり直せなければ Failed を投げる。"""
        while self.remaining() > 0:
            lease = Lease(self.db, self.name, self.ttl, self.deadline)
            try:
                _, error = _in_thread(self.remaining(), self.attempt, lease)
            finally:
                # 待つのをやめてもスレッドは動き続けるので、このあとの read と write を拒否する
                lease._lose("run_job は、もう終わっている")
            if error is None:
                return
            # Refused はやり直しても変わらず、SystemExit などは終了の要求なので、リトライしない
            if isinstance(error, Refused) or not isinstance(error, Exception):
                raise Failed(f"ジョブ {self.name}: {_describe(error)}") from error
            self.note(_describe(error))
            time.sleep(min(BACKOFF, self.remaining()))
        raise Failed(
            f"ジョブ {self.name} が時間内に終わらない。"
            f"最後に始めた処理: {self.step}。最後のエラー: {self.last_error}"
        )

    def attempt(self, lease):
        """1 回の試行。ジョブの開始を記録し、lease を取得して、残りの注文を処理する。"""
        # 障害で解放できなかった前回のリースを先に解放すれば、その失効を待たずに済む
        self.db.run([RELEASE, self.db.dialect.start], self.args)
        self.args["holder"] = lease._args["holder"]
        lease._hold(self.drain)

    def drain(self, lease):
        """pending が空になるまで処理する。もう試さない注文だけが残ったら、Refused を投げる。"""
        while orders := self.list_orders():
            if not all(isinstance(order, (str, int)) for order in orders):
                raise Refused("pending は、注文の ID を文字列か整数で返すようにする")
            if not any(self.is_open(order) for order in orders):
                shown = orders[:EXAMPLES]
                examples = "、".join(f"{order}({self.reasons[order]})" for order in shown)
                raise Refused(f"{len(orders)} 件の注文をあきらめた: {examples}")
            for order in orders:
                if self.is_open(order):
                    self.try_order(lease, order)

    def list_orders(self):
        # このスレッドは期限のあとも動く。Failed で知らせる、中断した注文の step を上書きしない
        if self.remaining() > 0:
            self.step = "pending"
        return list(self.pending())

    def is_open(self, order):
        return order not in self.settled and self.failures[order] < TRIES

    def try_order(self, lease, order):
        """注文を 1 回だけ試す。handle の例外は伝えず、理由を覚えて、次の注文まで間を置く。"""
        lease.check()
        self.step = f"注文 {order}"
        started = time.monotonic()
        try:
            self.handle(lease, order)
        except Exception as error:
            self.reasons[order] = _describe(error)
            self.note(f"注文 {order}: {_describe(error)}")
            delay = self.count_failure(order, error, time.monotonic() - started)
            lease.lost.wait(delay)
            return
        # 記録を忘れた handle や、古い値を返す pending に、同じ注文を繰り返させない
        self.settled.add(order)
        self.reasons[order] = "処理したのに pending に残っている。注文の記録を確かめる"

    def count_failure(self, order, error, elapsed):
        """失敗を数えて、次の注文までに待つ秒数を返す。"""
        if isinstance(error, Refused):
            self.settled.add(order)
            return 0
        if isinstance(error, (Busy, Lost, Unavailable)):  # 注文のせいではないので、数えない
            return BACKOFF
        self.failures[order] += 1
        return random.random() * (BACKOFF + 2 * elapsed)  # 競合した相手が、計算を終えられる長さ

    def note(self, message):
        """最後のエラーを覚えて、ログに出す。期限のあとのエラーと、直前と同じエラーは無視する。"""
        if self.remaining() > 0 and message != self.last_error:
            self.last_error = message
            log.warning("ジョブ %s: %s", self.name, message)

    def release_and_record(self, error):
        """残っているリースを解放し、ジョブの結果を記録する。error は、成功なら None である。"""
        try:
            statements = [RELEASE, self.db.dialect.start, self.db.dialect.finish]
            self.db.run(statements, {**self.args, "error": error})
        except LeaseError as cause:
            log.warning("ジョブ %s の結果を記録できない: %s", self.name, cause)

    def remaining(self):
        return max(self.deadline - time.monotonic(), 0)


class Row(dict):
    """read が返す、カラムの名前と値。1 回の write にだけ使える。"""

    def __init__(self, values, lease, table, key):
        super().__init__(values)
        self._lease = lease
        self._table = table
        self._key = key
        self._version = values["version"]


class Lease:
    """handle と work が受け取る。その中のスレッドで共有してよい。

    token はフェンシングトークン、lost は Lost になるか処理が終わると立つ Event である。
    """

    def __init__(self, db, name, ttl, deadline):
        self.name = name
        self.token = None
        self.lost = threading.Event()
        self._db = db
        self._ttl = ttl
        self._deadline = deadline
        # 文の :名前 に入る値。holder はこの取得に固有の ID で、token は _acquire が足す
        self._args = {"name": name, "holder": str(uuid.uuid4()), "ms": round(ttl * 1000)}
        self._renewed = None
        self._reason = None
        self._renew_error = None

    def check(self):
        """続けてはいけなければ Lost を投げる。長い計算の区切りで呼ぶ。"""
        if os.getpid() != self._db.pid:
            raise Refused("fork した子プロセスでは、親のリースを使えない。書き込みは親で行う")
        if time.monotonic() >= self._deadline:
            self._lose("保持できる時間(within)を過ぎた")
        if self._until(STOP_AT) <= 0:
            cause = self._renew_error or "応答がないか、プロセスが止まっていた"
            self._lose(f"期限が近いのに、延長できていない({cause})")
        if self.lost.is_set():
            raise Lost(f"リース {self.name}: {self._reason}")

    def read(self, table, /, **key):
        """主キーが key の行に、トークンを登録してから読む。

        read("items", warehouse=1, sku="X") と呼ぶ。
        リース用の接続を使うので、コミット済みの値しか見えない。トランザクションを始める前に呼ぶ。
        """
        self.check()
        values = self._select([self._db.dialect.register, READ], table, key)
        seen = values["fence_token"]
        if seen > self.token:
            # まだ持ち主なら、登録したのは別の名前のリースである。次の取得で、そのトークンを追い越す
            self._db.run([CATCH_UP], {**self._args, "seen": seen})
            self._lose(f"行のトークン {seen} が、自分の {self.token} より新しい")
        self.check()
        return Row(values, self, table, key)

    def write(self, tx, row, /, **changes):
        """read した行が読んだときのままなら、呼び出し元のトランザクション tx の中で書き換える。

        tx はドライバーの接続で、Django の atomic() の中なら connection.connection、SQLAlchemy なら
        session.connection().connection.driver_connection である。
        例外はトランザクションの外まで伝える。
        """
        self.check()
        if not (isinstance(row, Row) and row._lease is self):
            raise Refused("write には、同じリースで read した行を渡す")
        if {"version", "fence_token"} & changes.keys():
            raise Refused("write には、version と fence_token は指定しない")
        self._db.require_transaction(tx)
        args = {**self._args, "version": row._version}
        statement = _bind(self._db.dialect, WRITE, args, row._table, row._key, changes)
        try:
            result = self._db.execute(tx, *statement)
        except self._db.driver.Error as error:
            if known := _explain(error):
                raise known from error
            raise
        if result.count != 1:
            raise self._why_unwritten(row)

    def _why_unwritten(self, row):
        committed = self._select([READ], row._table, row._key)
        if (committed["fence_token"], committed["version"]) != (self.token, row._version):
            return Conflict(f"{row._table} の行 {row._key} が、読んだあとで変わった")
        # ほかの誰も変えていないので、原因は呼び出し元のトランザクションにある
        return Refused(
            "同じ行を 2 回書いたか、read より先にトランザクションを始めた。明細は行ごとに合計する"
        )

    def _select(self, statements, table, key):
        rows = self._db.run(statements, self._args, table, key).rows
        if not rows:
            raise Missing(f"{table} に、{key} の行がない")
        if len(rows) > 1:
            raise Refused(f"{table} の {key} は一意でない。主キーのカラムをすべて渡す")
        if rows[0].get("fence_token") is None or rows[0].get("version") is None:
            raise Refused(ADD_COLUMNS)
        return rows[0]

    def _hold(self, work):
        """取得し、延長しながら work を実行して、最後に解放する。"""
        outer = _held.set({**_held.get(), self.name: self._deadline})
        try:
            self._acquire()
            threading.Thread(target=self._keep_renewing, daemon=True).start()
            self.check()
            result = work(self)
            if inspect.isawaitable(result) or inspect.isgenerator(result):
                raise Refused("work は、async やジェネレーターでない、ふつうの関数にする")
            return result
        finally:
            _held.reset(outer)
            self._release()  # 応答のなかった取得も、成功していたかもしれない

    def _acquire(self):
        self._renewed = time.monotonic()  # 期限は、リクエストを送る前から数える
        # 応答を失ってリトライしても、holder で自分の取得だと分かる
        statements = [self._db.dialect.create, self._db.dialect.acquire, TOKEN]
        rows = self._db.run(statements, self._args).rows
        if not rows:
            raise Busy(f"リース {self.name} には、ほかに持ち主がいる")
        self.token = rows[0]["token"]
        self._args["token"] = self.token

    def _keep_renewing(self):
        with contextlib.suppress(Lost):  # リースを失うか解放すると、check が投げる
            while True:
                wait = min(self._until(RENEW_AT), self._deadline - time.monotonic())
                self.lost.wait(max(wait, PAUSE))
                self.check()
                self._renew()

    def _renew(self):
        sent = time.monotonic()
        limit = min(LIMIT, self._until(STOP_AT))
        try:
            result = self._db.run([self._db.dialect.renew], self._args, limit=limit)
        except LeaseError as error:
            self._renew_error = error
            return
        if result.count == 1:
            self._renewed = sent
            self._renew_error = None
        else:
            self._lose("延長を拒否された。失効したか、手で解放された")

    def _release(self):
        if self.lost.is_set():
            log.warning("リース %s を失った: %s", self.name, self._reason)
        self._lose("処理は、もう終わっている")
        if os.getpid() != self._db.pid:  # fork した子プロセスは、親のリースを解放しない
            return
        try:
            self._db.run([RELEASE], self._args)
        except LeaseError as error:
            log.warning("リース %s を解放できない。期限が来れば空く: %s", self.name, error)

    def _until(self, ratio):
        """最後の延長から TTL の ratio 倍が過ぎるまでの、残りの秒数。"""
        return self._renewed + self._ttl * ratio - time.monotonic()

    def _lose(self, reason):
        self._reason = self._reason or reason
        self.lost.set()


@dataclasses.dataclass(frozen=True)
class _Result:
    """文の結果。rows は SELECT が読んだ行、count はほかの文が更新した行の数である。"""

    rows: list
    count: int


class _Database:
    """リース用の接続。1 回の run_job か with_lease の間だけ、使い回す。"""

    def __init__(self, dialect, connect):
        self.dialect = dialect
        self.connect = connect
        self.driver = importlib.import_module(dialect.driver)
        self.pid = os.getpid()
        self.idle = queue.SimpleQueue()

    def run(self, statements, args, table=None, key=None, limit=LIMIT):
        """1 文ずつコミットし、最後の結果を返す。

        2 回届いても、遅れて届いても害のない文だけを渡す。
        """
        bound = [_bind(self.dialect, statement, args, table, key) for statement in statements]
        deadline = time.monotonic() + limit
        while True:
            result, error = _in_thread(deadline - time.monotonic(), self.send, bound, deadline)
            if error is None:
                return result
            known = _explain(error)
            if isinstance(known, Refused):
                raise known
            # リトライには、待つための PAUSE と、応答を受け取るための PAUSE を見込む
            if time.monotonic() + 2 * PAUSE >= deadline:
                raise Unavailable(
                    "成否は分からない。サーバーが動いているか、接続の設定とロックを調べる。"
                    f"read はトランザクションの前に呼ぶ({_describe(error)})"
                ) from error
            time.sleep(PAUSE)

    def send(self, bound, deadline):
        """run の 1 回の試行。1 つの接続で文を順に送る。失敗した接続は、使い回さずに閉じる。"""
        connection = self.borrow()
        try:
            for statement in bound:
                if time.monotonic() >= deadline:  # 呼び出し元は、もうあきらめている
                    raise TimeoutError
                result = self.execute(connection, *statement)
        except Exception:
            connection.close()
            raise
        self.idle.put(connection)
        return result

    def borrow(self):
        """空いている接続か、新しい接続を返す。延長や read が並行しても、接続は共有しない。"""
        connection = self.take_idle()
        if connection is not None:
            return connection
        connection = self.connect()
        if not (isinstance(connection, self.driver.Connection) and self.autocommits(connection)):
            raise Refused(
                f"リース用には、{self.dialect.driver} の自動コミットの接続を、毎回新しく作る"
            )
        return connection

    def take_idle(self):
        """空いている接続を取り出す。なければ None を返す。"""
        try:
            return self.idle.get_nowait()
        except queue.Empty:
            return None

    def close(self):
        if os.getpid() != self.pid:  # fork した子プロセスが閉じると、親の接続も切れる
            return
        with contextlib.suppress(self.driver.Error):
            while (connection := self.take_idle()) is not None:
                connection.close()

    def require_transaction(self, tx):
        if not isinstance(tx, self.driver.Connection) or self.autocommits(tx):
            raise Refused(
                f"write には、トランザクションを始めた {self.dialect.driver} の接続を渡す"
            )
        if self.dialect is POSTGRES and tx.pgconn.pipeline_status:
            raise Refused("パイプラインの中では、更新した行の数が分からない。write はその外で呼ぶ")

    def autocommits(self, connection):
        """次に送る文が、それだけでコミットされるか。"""
        if self.dialect is POSTGRES:
            return connection.autocommit and not connection.info.transaction_status
        return connection.get_autocommit() and not connection.server_status & MYSQL_IN_TRANSACTION

    def execute(self, connection, sql, args):
        # プリペアした SELECT * は、テーブルにカラムを足すとエラーになる
        options = {"prepare": False} if self.dialect is POSTGRES else {}
        with connection.cursor() as cursor:
            cursor.execute(sql, args, **options)
            if not cursor.description:
                return _Result(rows=[], count=cursor.rowcount)
            names = [column[0] for column in cursor.description]
            fetched = cursor.fetchall()  # 接続の設定によって、行は辞書かタプルになる
            rows = [row if isinstance(row, dict) else dict(zip(names, row)) for row in fetched]
            return _Result(rows=rows, count=0)


def _bind(dialect, statement, args, table=None, key=None, changes=None):
    """文の {table}、{key}、{changes} を埋め、ドライバーに渡す SQL と値を返す。"""
    values = dict(args)
    if table is not None:
        if not key:
            raise Refused("read には、主キーのカラムと値を渡す")
        quoted = _quote(dialect, table)
        # すでにある値の個数から番号を振るので、値の名前は重ならない
        conditions, key_values = _terms(dialect, key, start=len(values))
        values |= key_values
        assignments, new_values = _terms(dialect, changes or {}, start=len(values))
        values |= new_values
        statement = statement.format(
            table=quoted,
            key=" AND ".join(conditions),
            # WRITE では後ろに version の代入が続くので、どの代入もコンマで終える
            changes="".join(f"{term}, " for term in assignments),
        )
    # :名前 を、どちらのドライバーも受け取る %(名前)s の形にする
    return re.sub(r":(\w+)", r"%(\1)s", statement), values


def _terms(dialect, columns, start):
    """「カラム = :v番号」の項のリストと、そこに入る値の辞書を返す。番号は start から振る。"""
    terms = []
    values = {}
    for number, (column, value) in enumerate(columns.items(), start):
        name = f"v{number}"
        terms.append(f"{_quote(dialect, column)} = :{name}")
        values[name] = value
    return terms, values


def _quote(dialect, name):
    """識別子はプレースホルダーで渡せないので、使える文字を確かめてから引用符で囲む。"""
    if not re.fullmatch(r"\w+(\.\w+)?", name):
        raise Refused(f"{name!r} は、テーブルやカラムの名前に使えない")
    return ".".join(dialect.quote + part + dialect.quote for part in name.split("."))


def _explain(error):
    """ドライバーのエラーを、このファイルのエラーにする。知らないものには None を返す。"""
    if isinstance(error, Refused):
        return error
    code = getattr(error, "sqlstate", None)
    if error.args and isinstance(error.args[0], int):
        code = error.args[0]
    for codes, kind, advice in ERRORS:
        if code in codes:
            return kind(f"{advice}({error})")
    return None


def _describe(error):
    return f"{type(error).__name__}: {error}"


def _in_thread(seconds, function, *args):
    """中断できない呼び出しを別のスレッドで実行し、seconds だけ待って、結果とエラーの組を返す。

    エラーを投げないのは、シグナルのハンドラーが投げる例外(ジョブのタイムアウトなど)を、
    やり直すべきエラーと取り違えないためである。
    """
    outcome = queue.SimpleQueue()

    def call():
        try:
            outcome.put((function(*args), None))
        except BaseException as error:
            outcome.put((None, error))

    threading.Thread(target=contextvars.copy_context().run, args=[call], daemon=True).start()
    try:
        return outcome.get(timeout=max(seconds, 0))
    except queue.Empty:
        return None, TimeoutError("応答がない")
