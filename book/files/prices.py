# レシピ 6: 店ごとの価格表を、リースの下で作り直す
import logging
import sys
import time
from functools import partial

from lease import query, with_lease

log = logging.getLogger(__name__)
DUE = """SELECT shop FROM prices
    WHERE due_at <= now() ORDER BY fence_token"""
REGISTER = """UPDATE prices SET fence_token = $2
    FROM set_config('lock_timeout', '2s', true) -- この文だけの SET LOCAL
    WHERE shop = $1 AND fence_token < $2 RETURNING due_at <= now()"""
WRITE = """UPDATE prices
    SET list = $3, due_at = now() + INTERVAL '1 hour'
    WHERE shop = $1 AND fence_token = $2"""


def fenced(sql, *values):
    rows = query(sql, *values)
    if not rows:
        raise RuntimeError("トークンが古い")
    return rows[0]


def rebuild(shop, work, lease):
    is_due = fenced(REGISTER, shop, lease.token)
    if not is_due:
        return  # 待つ間に、ほかの実行が済ませた
    result = work(shop, lease)
    fenced(WRITE, shop, lease.token, result)  # 引き継がれていたら、拒否される


def rebuild_due(work):
    """予定を過ぎた店の価格表を work で作り直し、失敗した店を返す。"""
    failed = []
    for shop in query(DUE):
        try:
            with_lease(f"prices/{shop}", partial(rebuild, shop, work))
        except Exception:
            log.exception("失敗: %s", shop)
            failed.append(shop)
    return failed


# ここを自分の処理にする。トークンが守るのは返した値だけなので、ここでは書き込まない
def compute(shop, lease):
    time.sleep(2)  # 相場を読み、何分もかけて計算する
    lease.check()  # 区切りごとに呼び、失っていたらやめる
    return f"{shop} の価格表({time.ctime()})"


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO)
    failed = rebuild_due(compute)
    sys.exit(1 if failed else 0)
