# レシピ 4: アウトボックスの請求を、べき等キーを添えて送る
import logging
import os
import sys

import requests
from db_mysql import connect, transaction

log = logging.getLogger(__name__)
UNSENT = "SELECT id FROM outbox WHERE status IS NULL ORDER BY created_at, id"
CLAIM = """
    UPDATE outbox SET last_tried_at = utc_timestamp(),
      first_tried_at = coalesce(first_tried_at, utc_timestamp())
    WHERE id = %s AND status IS NULL AND (last_tried_at IS NULL
      OR last_tried_at < utc_timestamp() - INTERVAL 1 MINUTE)"""
READ = """SELECT payload, first_tried_at < utc_timestamp() - INTERVAL 12 HOUR
    FROM outbox WHERE id = %s"""
FINISH = """UPDATE outbox SET status = %s, response = %s
    WHERE id = %s AND status IS NULL"""


def send_outbox(db, send, work):
    """済んでいない行を send で送り、結果を work に渡す。失敗したキーを返す。"""
    with transaction(db) as tx:
        tx.execute(UNSENT)
        unsent = tx.fetchall()
    failed = []
    for (key,) in unsent:
        try:
            send_one(db, key, send, work)
        except Exception:
            log.exception("%s に失敗した", key)
            failed.append(key)
    return failed


def send_one(db, key, send, work):
    with transaction(db) as tx:  # 試したことを、送る前にコミットする
        if tx.execute(CLAIM, [key]) == 0:
            return  # 済んだか、1 分以内に誰かが試した
        tx.execute(READ, [key])
        payload, is_stale = tx.fetchone()
    if is_stale:
        raise RuntimeError("API がキーを忘れたおそれがある")
    outcome, status, body = send(key, payload)  # 例外なら、次の起動が再送する
    with transaction(db) as tx:
        if tx.execute(FINISH, [status, body, key]) == 1:
            work(tx, key, outcome)  # 応答と一緒にコミットするので 1 回になる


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
    with connect() as db:
        failed = send_outbox(db, charge, settle_order)
    sys.exit(1 if failed else 0)
