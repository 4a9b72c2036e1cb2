# レシピ 4: アウトボックスの請求を、べき等キーを添えて送る
import logging
import os
import sys

import psycopg
import requests

log = logging.getLogger(__name__)
UNSENT = "SELECT id FROM outbox WHERE status IS NULL ORDER BY created_at, id"
CLAIM = """
    UPDATE outbox
    SET first_tried_at = coalesce(first_tried_at, now()), last_tried_at = now()
    WHERE id = %s AND status IS NULL
      AND (last_tried_at IS NULL OR last_tried_at < now() - INTERVAL '1 minute')
    RETURNING payload, first_tried_at < now() - INTERVAL '12 hours'"""
FINISH = """UPDATE outbox SET status = %s, response = %s
    WHERE id = %s AND status IS NULL"""


def transaction(db):
    if db.info.transaction_status == psycopg.pq.TransactionStatus.INTRANS:
        raise RuntimeError("コミットできない。トランザクションの外で呼ぶ")
    return db.transaction()


def send_outbox(db, send, work):
    """済んでいない行を send で送り、結果を work に渡す。失敗したキーを返す。"""
    with transaction(db):
        unsent = db.execute(UNSENT).fetchall()
    failed = []
    for (key,) in unsent:
        try:
            send_one(db, key, send, work)
        except Exception:
            log.exception("%s に失敗した", key)
            failed.append(key)
    return failed


def send_one(db, key, send, work):
    with transaction(db):  # 試したことを、送る前にコミットする
        db.execute("SET LOCAL lock_timeout = '2s'")
        row = db.execute(CLAIM, [key]).fetchone()
    if not row:
        return  # 済んだか、1 分以内に誰かが試した
    payload, is_stale = row
    if is_stale:
        raise RuntimeError("API がキーを忘れたおそれがある")
    outcome, status, body = send(key, payload)  # 例外なら、次の起動が再送する
    with transaction(db):
        if db.execute(FINISH, [status, body, key]).rowcount == 1:
            work(db, key, outcome)  # 応答と一緒にコミットするので 1 回になる
            db.execute("SELECT 1")  # work が握りつぶした SQL のエラーに気づく


# ここを自分の API にする。請求の結果と応答を返し、結果が分からなければ例外にする
def charge(key, payload):
    reply = requests.post(
        os.environ["PAYMENT_URL"],
        data=payload.encode(),
        headers={"Idempotency-Key": key, "Content-Type": "application/json"},
        timeout=10,
        allow_redirects=False,
    )
    return outcome_of(reply), reply.status_code, reply.text


def outcome_of(reply):
    if reply.status_code == 402:
        return "declined"
    reply.raise_for_status()
    match reply.json()["status"]:
        case "succeeded":
            return "paid"
        case "requires_action" | "processing":
            return "pending"  # 3D セキュアなど。結果は Webhook で届く
    raise RuntimeError(f"知らない応答: {reply.text}")


# ここを自分の処理にする。1 回になるのは tx で書いた分だけである
def settle_order(tx, key, outcome):
    settle = """UPDATE orders SET payment = %(outcome)s
        WHERE id = (SELECT order_id FROM outbox WHERE id = %(key)s)
          AND (%(outcome)s = 'paid'
            -- 拒否は、いま結果を待っている請求のものだけを反映する
            OR (%(outcome)s = 'declined' AND payment = 'pending'
              AND %(key)s = concat('charge-order-', id, '-', attempt)))"""
    tx.execute(settle, {"key": key, "outcome": outcome})


if __name__ == "__main__":
    url = os.environ["DATABASE_URL"]
    # PgBouncer を通しても動くように、文をプリペアしない
    with psycopg.connect(url, autocommit=True, prepare_threshold=None) as db:
        failed = send_outbox(db, charge, settle_order)
    sys.exit(1 if failed else 0)
