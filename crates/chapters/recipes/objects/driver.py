"""fenced.py と、そこから防御を外したものを故障させ、結果を JSON で出力する。tests/servers/objects.rs が動かす。"""

import json
import runpy
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace

import boto3
from botocore.exceptions import ClientError, ConnectionClosedError
from botocore.httpsession import URLLib3Session

HERE = Path(__file__).parent
STOCK = 100
RIVALS = 6  # 同時に書く人数
ROUNDS = 20  # 同時に書く実験を繰り返す回数
s3 = boto3.client("s3")


def recipe(*replacements):
    """fenced.py を、(前, あと) の組で書き換えて読み込む。"""
    source = (HERE / "fenced.py").read_text(encoding="utf-8")
    for old, new in replacements:
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    names = {}
    exec(source, names)  # noqa: S102 本に載せたコードそのものから、防御を外すため
    return SimpleNamespace(**names)


NO_CHECKS = [('request_id in old["applied"]', "False"), ('old["token"] > token', "False")]
NO_CONDITION = (", **condition)\n", ")\n")
RECIPE = recipe()
WAYS = {
    "条件なし": recipe(*NO_CHECKS, NO_CONDITION),
    "条件だけ": recipe(*NO_CHECKS),
    "レシピ": RECIPE,
}


def fresh(exists=True):
    """まだ使っていないキー。"""
    at = {"Bucket": "shop", "Key": uuid.uuid4().hex}
    if exists:
        assert RECIPE.create(s3, at, STOCK)
    return at


def stock(at):
    return json.load(s3.get_object(**at)["Body"])["value"]


def taking(count, meanwhile):
    """count 個を引く関数。1 回目だけ、読んでから書くまでの間に meanwhile を割り込ませる。"""
    pending = [meanwhile]

    def change(value):
        if pending:
            pending.pop()()
        return value - count

    return change


def race(client):
    """RIVALS 人に、同時に client(番号, 全員がそろうのを待つ関数) を実行させる。"""
    barrier = threading.Barrier(RIVALS, timeout=60)
    with ThreadPoolExecutor(RIVALS) as pool:
        return list(pool.map(lambda n: client(n, barrier.wait), range(RIVALS)))


# ここからの実験は、どれも、害があったかと、表のセルに書く文を返す。
def creators(way):
    def winners(at):
        def create(number, wait):
            wait()
            return way.create(s3, at, number)

        return sum(race(create))

    # どの回も同じ結果でなければ、ここで失敗する。
    (count,) = {winners(fresh(exists=False)) for _ in range(ROUNDS)}
    return count != 1, f"{count} 人が成功"


def updaters(way):
    def taken(at):
        race(lambda n, wait: way.update(s3, at, 1, f"order-{n}", taking(1, wait)))
        return STOCK - stock(at)

    (count,) = {taken(fresh()) for _ in range(ROUNDS)}
    return count != RIVALS, f"{count} 件を反映"


def zombie(way):
    at = fresh()

    def take_over():
        way.register(s3, at, 2)
        way.update(s3, at, 2, "order-b", lambda value: value - 5)

    way.register(s3, at, 1)
    try:
        way.update(s3, at, 1, "order-a", taking(3, take_over))
    except way.Fenced:
        assert stock(at) == STOCK - 5
        return False, "A を拒否"
    return True, {STOCK - 3: "更新の消失", STOCK - 8: "A も書けた"}[stock(at)]


def lost_reply(way):
    at = fresh()
    client = boto3.client("s3")
    sent = []

    # サーバーには届け、1 回目の応答だけを捨てる。リトライするのは boto3 自身である。
    def lose(request, **_):
        sent.append(request)
        if len(sent) == 1:
            assert URLLib3Session().send(request).status_code == 200
            raise ConnectionClosedError(endpoint_url=request.url)

    client.meta.events.register("before-send.s3.PutObject", lose)
    way.update(client, at, 1, "order-a", lambda value: value - 1)
    assert len(sent) > 1
    return stock(at) != STOCK - 1, f"{STOCK - stock(at)} 回引いた"


def status(at, **condition):
    """条件つきの書き込みに返る、HTTP のステータスコード。"""
    try:
        response = s3.put_object(**at, Body="", **condition)
    except ClientError as error:
        response = error.response
    code = response["ResponseMetadata"]["HTTPStatusCode"]
    return code == 200, str(code)


s3.create_bucket(Bucket="shop")
# 本に載せた例は、2 回動かしても 1 回しか引かない。
for _ in range(2):
    example = runpy.run_path(str(HERE / "example.py"))
    assert stock(example["at"]) == STOCK - 3

FAULTS = {
    "同時に作成": creators,
    "同時に更新": updaters,
    "ゾンビ": zombie,
    "応答の消失": lost_reply,
}
OTHER_ETAG = '"' + "0" * 32 + '"'
tables = {
    "objects": [
        (row, name, *fault(way)) for row, fault in FAULTS.items() for name, way in WAYS.items()
    ],
    "objects_statuses": [
        ("あるキーに If-None-Match", "応答", *status(fresh(), IfNoneMatch="*")),
        ("違う ETag で If-Match", "応答", *status(fresh(), IfMatch=OTHER_ETAG)),
        ("ないキーに If-Match", "応答", *status(fresh(exists=False), IfMatch=OTHER_ETAG)),
    ],
}
print(json.dumps(tables))
