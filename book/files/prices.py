import logging
import sys
import time
from functools import partial

from lease import query, with_lease

DUE = """SELECT shop FROM prices
    WHERE due_at <= now() ORDER BY fence_token"""
REGISTER = """UPDATE prices SET fence_token = $2
    FROM set_config('lock_timeout', '2s', true) -- この文だけの SET LOCAL
    WHERE shop = $1 AND fence_token < $2 RETURNING due_at <= now()"""
WRITE = """UPDATE prices
    SET list = $3, due_at = now() + INTERVAL '1 hour'
    WHERE shop = $1 AND fence_token = $2 RETURNING true"""


def compute(shop, lease):
    time.sleep(2)  # ここで相場を読み、何分もかけて計算する
    lease.check()  # 区切りごとに呼び、失っていたらやめる
    return f"{shop} の価格表({time.ctime()})"


def fenced(sql, *values):
    rows = query(sql, *values)
    if not rows:
        raise RuntimeError("トークンが古い")
    return rows[0]


def rebuild(shop, lease):
    is_due = fenced(REGISTER, shop, lease.token)
    if not is_due:
        return  # 待つ間に、ほかの実行が済ませた
    fenced(WRITE, shop, lease.token, compute(shop, lease))


logging.basicConfig(level=logging.INFO)
log = logging.getLogger("prices")
status = 0
for shop in query(DUE):
    try:
        with_lease(f"prices/{shop}", partial(rebuild, shop))
    except Exception:
        log.exception("失敗: %s", shop)
        status = 1
sys.exit(status)
