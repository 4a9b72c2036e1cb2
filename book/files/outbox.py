"""インボックス、べき等キー、アウトボックスと、そのリレー。

『動かして学ぶ分散ロック』のレシピ。Python 3.10 以上と、psycopg 3 か PyMySQL(MySQL 8)で動く。

    def ship():
        tx.execute("UPDATE items SET stock = stock - 3 WHERE sku = 'X'")
        enqueue(tx, "ship-order-7", payload)

    once(tx, "order-7", body, ship)       # tx は、アプリケーションのトランザクションの接続
    relay(connect, send, retry_for=3600)  # 別のプロセスで動かし続ける

tx には、ドライバーの接続を渡す。Django の atomic() の中なら connection.connection、
SQLAlchemy なら session.connection().connection.driver_connection である。
"""

import dataclasses
import hashlib
import logging
import re
import threading

POSTGRES = """
-- ANCHOR: postgres
CREATE TABLE inbox (
  id         TEXT PRIMARY KEY,
  request    TEXT,
  response   TEXT,
  created_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE TABLE outbox (
  id          TEXT PRIMARY KEY,
  payload     TEXT NOT NULL,
  attempts    INT NOT NULL DEFAULT 0,
  due_at      TIMESTAMPTZ NOT NULL DEFAULT now(),
  retry_until TIMESTAMPTZ NOT NULL DEFAULT '9999-01-01'
);
CREATE INDEX outbox_due ON outbox (due_at);
-- ANCHOR_END: postgres
"""

MYSQL = """
-- ANCHOR: mysql
CREATE TABLE inbox (
  id         VARBINARY(255) PRIMARY KEY,
  request    CHAR(64),
  response   LONGTEXT,
  created_at DATETIME NOT NULL DEFAULT (UTC_TIMESTAMP())
);
CREATE TABLE outbox (
  id          VARBINARY(255) PRIMARY KEY,
  payload     LONGTEXT NOT NULL,
  attempts    INT NOT NULL DEFAULT 0,
  due_at      DATETIME NOT NULL DEFAULT (UTC_TIMESTAMP()),
  retry_until DATETIME NOT NULL DEFAULT '9999-01-01',
  INDEX (due_at)
);
-- ANCHOR_END: mysql
"""

# 「-- begin」などの見出しは、_sql_for が文を探す目印なので、変えない。
SQL = """
-- ANCHOR: once
-- begin
INSERT INTO inbox (id, request) VALUES (:id, :request)
ON CONFLICT DO NOTHING;
-- finish
UPDATE inbox SET response = :response WHERE id = :id;
-- replay
SELECT request, response FROM inbox WHERE id = :id FOR SHARE;
-- enqueue
INSERT INTO outbox (id, payload) VALUES (:id, :payload);
-- ANCHOR_END: once
-- ANCHOR: relay
-- due
SELECT id, payload, attempts FROM outbox
WHERE due_at <= CURRENT_TIMESTAMP AND retry_until > CURRENT_TIMESTAMP
ORDER BY due_at LIMIT 100;
-- claim
UPDATE outbox SET attempts = attempts + 1,
  due_at = CURRENT_TIMESTAMP + INTERVAL '{seconds}' SECOND,
  retry_until = LEAST(retry_until,
    CURRENT_TIMESTAMP + INTERVAL '{retry_for}' SECOND)
WHERE id = :id AND attempts = :attempts
  AND retry_until > CURRENT_TIMESTAMP;
-- delete
DELETE FROM outbox WHERE id = :id;
-- ANCHOR_END: relay
"""
# MySQL には ON CONFLICT がないので、begin の代わりにこの文を実行する。
MYSQL_BEGIN = "INSERT IGNORE INTO inbox (id, request) VALUES (:id, :request)"

# PostgreSQL の SQLSTATE と MySQL のエラー番号ごとの、直し方。
ADVICE = {
    ("42P01", "1146", "42703", "1054"): "テーブルかカラムがない。次の SQL で作る。{schema}",
    ("42501", "1142", "1143"): (
        "権限がない。inbox と outbox に SELECT、INSERT、UPDATE、DELETE を GRANT する"
    ),
}

MAX_INTERVAL = 3600  # 再送の間隔の上限(秒)
MAX_DOUBLINGS = 12  # retry が 1 秒でも、この回数だけ倍にすれば MAX_INTERVAL を超える
PAUSE = 1  # 送る行がないときと、データベースを使えないときに待つ秒数
MAX_KEY_BYTES = 255  # MySQL の id の長さ
MYSQL_IN_TRANSACTION = 1  # server_status のうち、トランザクションの中で立つビット

log = logging.getLogger(__name__)


class OutboxError(Exception):
    """使い方か設定の誤り。メッセージに直し方がある。"""


class KeyReused(OutboxError):
    """同じキーで、内容の違うリクエストが届いた。HTTP なら 422 を返す。"""


def once(tx, key, request, work):
    """key が初めてなら work() を実行し、その応答(文字列か None)を tx の中で記録して返す。

    2 回目からは、記録した応答を返す。work も、tx だけに書くようにする。
    once はロールバックしない。どの例外が出ても、呼び出し元が必ず tx をロールバックする。
    request は、キーの使い回しを見つけるための、リクエストの内容(文字列か bytes)である。
    """
    _require(tx, key)
    body = request.encode() if isinstance(request, str) else request
    digest = hashlib.sha256(body).hexdigest()
    earlier = _begin(tx, key, digest)
    if earlier is not None:
        earlier_digest, response = earlier
        # request が NULL の行は、内容を比べられないので、同じリクエストとみなす。
        if earlier_digest not in (None, digest):
            raise KeyReused(f"キー {key} は、内容の違うリクエストに使われている")
        return response
    response = work()
    if not isinstance(response, str | None):
        raise OutboxError("work はふつうの関数にし、文字列か None を返す")
    _execute(tx, "finish", id=key, response=response)
    return response


def enqueue(tx, key, payload):
    """文字列 payload を、tx がコミットされたときにだけ送る。key は、宛先に渡すべき等キーである。"""
    _require(tx, key)
    _execute(tx, "enqueue", id=key, payload=payload)


def relay(connect, send, *, retry_for, retry=30, stop=None):
    """アウトボックスの行を send(key, payload) で送り続ける。いくつのプロセスで動かしてもよい。

    connect は、autocommit=True の新しい接続を返す関数である。send は、宛先が受理しなければ
    例外を投げ、retry 秒より短いタイムアウトを持つようにする。送れなかった行は、retry 秒から
    1 時間まで間隔を倍にしながら再送する。stop(threading.Event)を立てると戻る。

    初めて送ってから retry_for 秒が過ぎた行は、再送せずに残す。宛先がキーを忘れたあとの再送は
    重複するので、宛先のキーの保存期間より十分に短くする。
    """
    stop = stop or threading.Event()
    while not stop.is_set():
        try:
            with connect() as db:
                _keep_sending(db, send, retry, retry_for, stop)
        except OutboxError:
            raise
        except Exception as error:
            log.warning("データベースを使えない。続くなら、サーバーと接続先を調べる: %r", error)
            stop.wait(PAUSE)


def _begin(tx, key, digest):
    """key が初めてなら登録して None を、2 回目からは記録した request と response の組を返す。"""
    while True:
        inserted = _execute(tx, "begin", id=key, request=digest).count
        if inserted:
            return None
        rows = _execute(tx, "replay", id=key).rows
        if rows:
            return rows[0]
        # 2 つの文の間に行が削除されたので、登録からやり直す。


def _keep_sending(db, send, retry, retry_for, stop):
    """stop が立つまで、1 つの接続で送り続ける。"""
    if _in_transaction(db):
        raise OutboxError("リレーには、autocommit=True の接続を渡す")
    if _is_mysql(db):
        db.cursor().execute("SET time_zone = '+00:00'")  # due_at は UTC である
    while not stop.is_set():
        rows = _execute(db, "due").rows
        if not rows:
            stop.wait(PAUSE)
        for row in rows:
            if stop.is_set():
                break
            _send_row(db, row, send, retry, retry_for)


def _send_row(db, row, send, retry, retry_for):
    """行を 1 回だけ送り、受理されたら削除する。"""
    key, payload, attempts = row
    key = key.decode() if isinstance(key, bytes) else key  # MySQL の id は VARBINARY である
    seconds = min(retry * 2 ** min(attempts, MAX_DOUBLINGS), MAX_INTERVAL)
    times = {"seconds": int(seconds), "retry_for": int(retry_for)}
    # 送る前に予定を延ばすので、リレーごと落とす行があっても、ほかの行は先へ進む。
    claimed = _execute(db, "claim", times, id=key, attempts=attempts).count
    if not claimed:  # ほかのリレーが先に取ったか、再送の期限を過ぎた
        return
    try:
        result = send(key, payload)
    except Exception as error:
        log.warning("%s を送れない(%d 回目): %r", key, attempts + 1, error)
        return
    if result is not None:  # False、エラーのレスポンス、コルーチンを、成功と取り違えない
        raise OutboxError("send は、成功したら何も返さず、失敗したら例外を投げるようにする")
    _execute(db, "delete", id=key)


def _require(tx, key):
    """tx がトランザクションの中にあり、key がキーとして使えることを確かめる。"""
    if not _in_transaction(tx):
        raise OutboxError("自動コミットでは、記録と処理が別々に残る。トランザクションの中で呼ぶ")
    if hasattr(tx, "pgconn") and tx.pgconn.pipeline_status:
        raise OutboxError("パイプラインの中では、キーが初めてかどうかが分からない。その外で呼ぶ")
    if not (isinstance(key, str) and 1 <= len(key.encode()) <= MAX_KEY_BYTES):
        raise OutboxError("キーは、1〜255 バイトの文字列にする")


def _is_mysql(db):
    """ドライバーを import せず、PyMySQL の server_status と psycopg の pgconn で見分ける。"""
    is_known = hasattr(db, "server_status") or hasattr(db, "pgconn")
    is_async = hasattr(db, "__aenter__")
    if not is_known or is_async:
        raise OutboxError("psycopg 3 か PyMySQL の、同期の接続を渡す")
    return hasattr(db, "server_status")


def _in_transaction(db):
    if _is_mysql(db):
        return not db.get_autocommit() or db.server_status & MYSQL_IN_TRANSACTION
    return not db.autocommit or db.info.transaction_status


@dataclasses.dataclass(frozen=True)
class _Result:
    """文の結果。rows は SELECT が読んだ行、count はほかの文が更新した行の数である。"""

    rows: list
    count: int


def _execute(db, statement, times=None, **args):
    """statement という見出しの文を実行する。{名前} には times の秒数が、:名前 には args が入る。"""
    sql = _sql_for(db, statement, times or {})
    try:
        with db.cursor() as cursor:
            cursor.execute(sql, args)
            return _read_result(cursor)
    except Exception as error:
        if known := _explain(db, error):
            raise known from error
        raise


def _sql_for(db, statement, times):
    """statement という見出しの文を、db のドライバーに渡せる形で返す。"""
    if _is_mysql(db) and statement == "begin":
        template = MYSQL_BEGIN
    else:
        # 見出しの次の行から、行末のセミコロンの手前までが、1 つの文である。
        template = re.search(rf"(?ms)^-- {statement}\n(.+?);$", SQL)[1]
    sql = template.format_map(times)
    # :名前 を、ドライバーのプレースホルダーの %(名前)s にする。
    return re.sub(r":(\w+)", r"%(\1)s", sql)


def _read_result(cursor):
    if not cursor.description:
        return _Result(rows=[], count=cursor.rowcount)
    # 接続の設定によって、行は辞書かタプルになる。
    rows = [tuple(it.values()) if isinstance(it, dict) else it for it in cursor.fetchall()]
    return _Result(rows=rows, count=0)


def _explain(db, error):
    """ドライバーのエラーを、直し方を添えた OutboxError にする。知らないものには None を返す。"""
    code = str(_error_code(db, error))
    for codes, advice in ADVICE.items():
        if code in codes:
            schema = re.sub(r"--.*\n", "", MYSQL if _is_mysql(db) else POSTGRES)
            return OutboxError(f"{advice.format(schema=schema)}({error})")
    return None


def _error_code(db, error):
    """PyMySQL はエラー番号を args の先頭に、psycopg は SQLSTATE を sqlstate に入れる。"""
    if _is_mysql(db) and error.args:
        return error.args[0]
    return getattr(error, "sqlstate", None)
