# ANCHOR: connection
import os
from contextlib import contextmanager
from urllib.parse import unquote, urlsplit

import pymysql
from pymysql.constants.SERVER_STATUS import SERVER_STATUS_IN_TRANS


def connect():
    url = urlsplit(os.environ["DATABASE_URL"])
    return pymysql.connect(
        host=url.hostname,
        port=url.port or 3306,
        user=unquote(url.username),
        password=unquote(url.password or ""),
        database=url.path[1:],
        autocommit=True,  # 既定では、SELECT 1 つでトランザクションが始まる
        init_command="SET innodb_lock_wait_timeout = 2",  # 既定は 50 秒
    )


@contextmanager
def transaction(db):
    """with を抜けるときにコミットし、例外ならロールバックする。"""
    if db.server_status & SERVER_STATUS_IN_TRANS:  # BEGIN は、書きかけの変更をコミットする
        raise RuntimeError("コミットできない。トランザクションの外で呼ぶ")
    autocommit = db.get_autocommit()
    db.query("SET autocommit = 0")  # デッドロックのあとの文を、コミットさせない
    db.begin()
    try:
        db.cursor().execute("SAVEPOINT intact")
        yield db.cursor()
        # 握りつぶされたデッドロックや DDL でトランザクションが終わっていれば、失敗する
        db.cursor().execute("RELEASE SAVEPOINT intact")
    except BaseException:
        db.rollback()
        db.autocommit(autocommit)
        raise
    db.commit()
    db.autocommit(autocommit)
    # ANCHOR_END: connection


# ANCHOR: try_lock
@contextmanager
def try_lock(db, name):
    """待たずにロックを試し、取れたかを渡す。コミットでは外れないので、最後に解放する。"""
    cursor = db.cursor()
    # 名前はサーバー全体で共通なので、データベースの名前を前につける
    cursor.execute("SELECT GET_LOCK(concat(database(), '.', %s), 0)", [name])
    (locked,) = cursor.fetchone()
    if locked is None:
        raise RuntimeError("GET_LOCK がエラーになった")
    try:
        yield locked == 1
    finally:
        cursor.execute("DO RELEASE_LOCK(concat(database(), '.', %s))", [name])
    # ANCHOR_END: try_lock
