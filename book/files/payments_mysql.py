import logging
import os
import sys
from urllib.parse import unquote, urlsplit

import pymysql
import requests

log = logging.getLogger(__name__)
NEXT = """
    SELECT id, payload, created_at < now() - INTERVAL 12 HOUR
    FROM outbox WHERE status IS NULL AND id > %s
    ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"""


def connect():
    url = urlsplit(os.environ["DATABASE_URL"])
    return pymysql.connect(
        host=url.hostname,
        port=url.port or 3306,
        user=unquote(url.username),
        password=unquote(url.password or ""),
        database=url.path[1:],
        init_command="""SET transaction_isolation = 'READ-COMMITTED',
            wait_timeout = 15, innodb_lock_wait_timeout = 2""",
    )


def claim(db, after):
    cursor = db.cursor()
    cursor.execute(NEXT, [after])
    return cursor.fetchone()


def charge(key, payload):
    reply = requests.post(
        os.environ["PAYMENT_URL"],
        data=payload.encode(),
        headers={"Idempotency-Key": key, "Content-Type": "application/json"},
        timeout=10,
        allow_redirects=False,
    )
    if reply.status_code not in (200, 201, 402):  # 402 はカードの拒否
        raise RuntimeError(f"HTTP {reply.status_code}")
    return reply.status_code


db = connect()
key, status = "", 0
while row := claim(db, after=key):
    key, payload, is_stale = row
    try:
        if is_stale:
            raise RuntimeError("API がキーを忘れたおそれがある")
        code = charge(key, payload)
        db.cursor().execute("UPDATE outbox SET status = %s WHERE id = %s", [code, key])
        db.commit()
    except Exception:
        log.exception("%s に失敗した", key)
        status = 1
        db.close()
        db = connect()
db.close()
sys.exit(status)
