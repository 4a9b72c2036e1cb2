import logging
import os
import sys

import psycopg
import requests

log = logging.getLogger(__name__)
NEXT = """
    SELECT id, payload, created_at < now() - interval '12 hours'
    FROM outbox WHERE status IS NULL AND id > %s
    ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"""


def connect():
    return psycopg.connect(os.environ["DATABASE_URL"], prepare_threshold=None)


def claim(db, after):
    db.execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")
    return db.execute(NEXT, [after]).fetchone()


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
        db.execute("UPDATE outbox SET status = %s WHERE id = %s", [code, key])
        db.commit()
    except Exception:
        log.exception("%s に失敗した", key)
        status = 1
        db.close()
        db = connect()
db.close()
sys.exit(status)
