"""outbox.py を貼ったアプリケーション。

引数が warehouse なら倉庫の API になり、ほかは標準入力のリクエストに従ってワーカーやリレーになる。
"""

import json
import sys
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from app import ENV, VARIANT, answer, connect, execute, say, transaction
from outbox import KeyReused, enqueue, once, relay

# 倉庫の API の「ホスト:ポート」。
WAREHOUSE = ENV["WAREHOUSE"]

# わざと誤った使い方をする場合は、本に載せるコードが呼ぶ関数を差し替える。
if VARIANT == "unrecorded":

    def once(tx, key, request, work):
        """キーを記録せず、重複したリクエストも毎回実行する。"""
        return work()


if VARIANT == "autocommit":
    # トランザクションの代わりに、自動コミットの接続を渡す。
    transaction = connect
if VARIANT == "pipeline":
    plain_transaction = transaction

    @contextmanager
    def transaction():
        """psycopg のパイプラインモードにした接続を渡す。"""
        with plain_transaction() as tx, tx.pipeline():
            yield tx


def take_stock(tx, order):
    """注文の個数を、在庫から引く。"""
    sql = "UPDATE items SET stock = stock - %s, version = version + 1 WHERE sku = %s"
    execute(tx, sql, order["count"], order["sku"])


def create_shipment(tx, body):
    """出荷を記録し、応答の本文を返す。本文は実行のたびに変わるので、再実行を見分けられる。"""
    order = json.loads(body)
    execute(tx, "INSERT INTO shipments VALUES (%s, %s)", order["sku"], order["id"])
    [(count,)] = execute(tx, "SELECT count(*) FROM shipments")
    return f"{count} 件目"


# ANCHOR: consume
def consume(body):  # 例外なしで戻ったら、キューに ack を返す
    order = json.loads(body)
    if order.get("id") in (None, ""):
        raise ValueError("注文に ID がない")

    def ship():
        take_stock(tx, order)
        enqueue(tx, f"ship-{order['id']}", body)

    with transaction() as tx:
        once(tx, f"order-{order['id']}", body, ship)
    # ANCHOR_END: consume


# ANCHOR: relay
def send(key, payload):
    with closing(HTTPConnection(WAREHOUSE, timeout=10)) as http:
        headers = {"Idempotency-Key": key}
        http.request("POST", "/shipments", payload.encode(), headers)
        status = http.getresponse().status
        if not 200 <= status < 300:
            raise RuntimeError(f"倉庫が {status} を返した")


def run_relay():  # connect は、autocommit=True の接続を作る関数
    relay(connect, send, retry_for=12 * 3600)  # 秒
    # ANCHOR_END: relay


# ANCHOR: receive
def post_shipment(user_id, key, body):
    if not key:
        return 400, "Idempotency-Key ヘッダーが要る"
    try:
        with transaction() as tx:
            scoped = f"{user_id}:{key}"
            return 201, once(tx, scoped, body, lambda: create_shipment(tx, body))
    except KeyReused:
        return 422, "同じキーで内容が違う"
    # ANCHOR_END: receive


class Warehouse(BaseHTTPRequestHandler):
    """リレーの宛先になる、倉庫の API。"""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        try:
            # 呼び出し元はリレーだけなので、利用者の ID は固定する。
            status, _ = post_shipment(user_id=1, key=self.headers["Idempotency-Key"], body=body)
        except Exception:
            # Web フレームワークと同じく、例外を 500 にする。リレーは、失敗とみなしてリトライする。
            status = 500
        self.send_response(status)
        self.end_headers()


def serve(request):
    """request の操作を行い、応答に足す項目があれば返す。"""
    match request["op"]:
        case "consume":
            consume(json.dumps(request["order"]))
        case "post":
            # 利用者とキーをテストが選べるように、HTTP を通さずに倉庫の処理を呼ぶ。
            body = json.dumps(request["order"])
            status, response = post_shipment(request["user"], request["key"], body)
            return {"value": status, "msg": response}
        case "relay":
            run_relay()


# テストは ready を待ってから次に進むので、倉庫はポートを開いたあとで知らせる。
if sys.argv[1:] == ["warehouse"]:
    _, port = WAREHOUSE.split(":")
    server = ThreadingHTTPServer(("127.0.0.1", int(port)), Warehouse)
    say(ev="ready")
    server.serve_forever()
else:
    say(ev="ready")
    for line in sys.stdin:
        answer(json.loads(line), serve)
