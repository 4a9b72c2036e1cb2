"""Python のアダプターに共通の、lockcheck とのやり取り。"""

import json
import os
import queue
import sys
import threading
from concurrent.futures import Future

NAME = os.environ["LOCK_NAME"]
TTL_MS = int(os.environ["LOCK_TTL_MS"])
TTL = TTL_MS / 1000
ADDRS = os.environ.get("LOCK_ADDRS", "")

_output = threading.Lock()


def address():
    host, port = ADDRS.split(",")[0].rsplit(":", 1)
    return host, int(port)


def _send(**message):
    with _output:
        print(json.dumps(message), flush=True)


def lost():
    """ライブラリから喪失を知らされたら呼ぶ。どのスレッドからでもよい。"""
    _send(ev="lost")


def serve(operations, *, can=(), refusals=(), **ready):
    """標準入力が終わるまで、操作を 1 つずつ実行する。

    operations は、操作の名前から関数への辞書である。
    関数は、できたら真を返し、拒否されたら偽を返すか refusals の例外を投げる。
    acquire は待つ秒数を受け取り、真の代わりに {"token": …} を返してもよい。read は {"value": …} を返す。
    can に "cancel" があれば、acquire は、取り消されると完了する Future も受け取る。
    """
    requests = queue.SimpleQueue()
    pending = {}
    # 操作の最中にも取り消しを受け取れるように、別のスレッドで読む。
    threading.Thread(target=_listen, args=(requests, pending), daemon=True).start()

    optional = [name for name in operations if name not in ("acquire", "release")]
    _send(ev="ready", v=1, can=[*can, *optional], **ready)
    for request, cancelled in iter(requests.get, None):
        arguments = []
        if request["op"] == "acquire":
            arguments.append(request.get("wait_ms", 0) / 1000)
            if "cancel" in can:
                arguments.append(cancelled)
        elif request["op"] == "write":
            arguments.append(request["value"])
        try:
            answer = _answer(operations[request["op"]](*arguments))
        except Exception as error:
            result = "no" if isinstance(error, refusals) else "unknown"
            answer = {"r": result, "msg": f"{type(error).__name__}: {error}"}
        pending.pop(request["id"], None)
        _send(id=request["id"], **answer)
    # ライブラリのスレッドやデストラクタが、サーバーの応答を待ち続けることがある。
    os._exit(0)


def _listen(requests, pending):
    """取り消しにはその場で答え、ほかの操作は requests に入れる。pending は、終わっていない操作の Future である。"""
    for request in map(json.loads, sys.stdin):
        if request["op"] == "cancel":
            cancelled = pending.pop(request["of"], None)
            if cancelled:
                cancelled.set_result(None)
            _send(id=request["id"], r="yes" if cancelled else "no")
        else:
            cancelled = Future()
            pending[request["id"]] = cancelled
            requests.put((request, cancelled))
    requests.put(None)


def _answer(result):
    if isinstance(result, dict):
        return {"r": "yes", **result}
    return {"r": "yes" if result else "no"}


def unless_raised(function):
    """失敗を例外だけで知らせる関数を、できたら真を返す関数にする。"""

    def call():
        function()
        return True

    return call
