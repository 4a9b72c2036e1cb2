# レシピ 4: アウトボックスの出荷の依頼を、べき等キーを添えて送る
import logging
import os
import sys

import psycopg
import requests

log = logging.getLogger(__name__)
# 試した行は後ろに回す。応答のない行が並んでも、ほかの行に順番が来る
UNSENT = """SELECT id FROM outbox WHERE status IS NULL AND starts_with(id, %s)
    ORDER BY last_tried_at NULLS FIRST, created_at, id"""
CLAIM = """
    UPDATE outbox
    SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
    WHERE id = %s AND status IS NULL
      AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
    RETURNING payload, first_tried_at < now() - INTERVAL '12 hours'"""
FINISH = """UPDATE outbox SET status = %s, response = %s
    WHERE id = %s AND status IS NULL"""


def relay(url, prefix, send, work):
    """キーが prefix で始まる行を送り、応答を work に渡す。失敗したキーを返す。"""
    failed = []
    # PgBouncer を通しても動くように、文をプリペアしない
    with psycopg.connect(url, autocommit=True, prepare_threshold=None) as db:
        for (key,) in db.execute(UNSENT, [prefix]).fetchall():
            try:
                relay_one(db, key, send, work)
            except Exception:
                log.exception("%s に失敗した", key)
                failed.append(key)
    return failed


def relay_one(db, key, send, work):
    with db.transaction():  # 試したことを、送る前にコミットする
        db.execute("SET LOCAL lock_timeout = '2s'")
        row = db.execute(CLAIM, [key]).fetchone()
    if not row:
        return  # 済んだか、1 分以内に誰かが試した
    payload, is_stale = row
    if is_stale:
        raise RuntimeError("宛先がキーを忘れたおそれがあるので、送らない")
    status, body = send(key, payload)  # 例外なら、次の起動が再送する
    with db.transaction():
        if db.execute(FINISH, [status, body, key]).rowcount == 1:
            work(db, key, body)  # 応答と一緒にコミットするので 1 回になる
            db.execute("SELECT 1")  # work が握りつぶした SQL のエラーに気づく


# ここを自分の宛先にする。知らない応答は、200 でも例外にする
def ship(key, payload):
    reply = requests.post(
        os.environ["WAREHOUSE_URL"],
        data=payload.encode(),
        headers={"Idempotency-Key": key, "Content-Type": "application/json"},
        timeout=10,
        allow_redirects=False,
    )
    if reply.status_code // 100 != 2 or reply.json().get("status") != "accepted":
        raise RuntimeError(f"知らない応答: {reply.status_code} {reply.text}")
    return reply.status_code, reply.text


# ここを自分の処理にする。1 回になるのは、リレーに呼ばれて tx で書いた分だけである
def record_shipment(tx, key, body):
    record = """INSERT INTO shipments SELECT now(), item_id, quantity
        FROM order_lines JOIN outbox USING (order_id) WHERE outbox.id = %s"""
    tx.execute(record, [key])


if __name__ == "__main__":
    failed = relay(os.environ["DATABASE_URL"], "ship-", ship, record_shipment)
    sys.exit(1 if failed else 0)
