"""Python のアダプターに共通の、lockcheck とのやり取り。"""

import json
import os
import queue
import sys
import threading
from concurrent.futures import Future

# lockcheck が環境変数で渡す設定。TTL の単位は秒で、ADDRS は「ホスト:ポート」のコンマ区切りである。
NAME = os.environ["LOCK_NAME"]
TTL_MS = int(os.environ["LOCK_TTL_MS"])
TTL = TTL_MS / 1000
ADDRS = os.environ.get("LOCK_ADDRS", "")

# 複数のスレッドの書く行が、混ざらないようにする。
_output = threading.Lock()


def address():
    """最初のサーバーの、ホストとポート。"""
    host, port = ADDRS.split(",")[0].rsplit(":", 1)
    return host, int(port)


def _send(**message):
    """lockcheck に、1 行の JSON を送る。"""
    with _output:
        print(json.dumps(message), flush=True)


def lost():
    """ライブラリから喪失を知らされたら呼ぶ。どのスレッドからでもよい。"""
    _send(ev="lost")


def serve(operations, *, can=(), refusals=(), **ready):
    """標準入力が終わるまで、操作を 1 つずつ実行する。

    operations は、操作の名前から関数への辞書である。
    関数は、できたら真を返し、拒否されたら偽を返すか refusals の例外を投げる。
    acquire は待つ秒数を受け取り、真の代わりに {"token": …} を返してもよい。
    write は書く値を受け取り、read は {"value": …} を返す。
    can に "cancel" があれば、acquire は、取り消されると完了する Future も受け取る。
    残りのキーワード引数(kind など)は、最初に送る ready の宣言にそのまま加える。
    """
    requests = queue.SimpleQueue()
    # 終わっていない操作の id から、取り消されると完了する Future を引く。
    pending = {}
    # 操作の最中にも取り消しを受け取れるように、別のスレッドで読む。
    threading.Thread(target=_listen, args=(requests, pending), daemon=True).start()

    # acquire と release は必須の操作なので、can には挙げない。
    optional = [name for name in operations if name not in ("acquire", "release")]
    _send(ev="ready", v=1, can=[*can, *optional], **ready)

    # _listen は、標準入力が終わると None を入れる。
    for request, cancelled in iter(requests.get, None):
        arguments = _arguments(request, cancelled, can)
        try:
            result = operations[request["op"]](*arguments)
            answer = _answer(result)
        except Exception as error:
            answer = _failure(error, refusals)
        # 応答のあとに届く取り消しが "no" になるように、先に除く。取り消し済みなら、もうない。
        pending.pop(request["id"], None)
        _send(id=request["id"], **answer)

    # ライブラリのスレッドやデストラクタがサーバーの応答を待ち続けないように、後始末をせずに終わる。
    os._exit(0)


def _listen(requests, pending):
    """取り消しにはその場で答え、ほかの操作は requests に入れる。"""
    for request in map(json.loads, sys.stdin):
        if request["op"] == "cancel":
            # "of" は、取り消す操作の id である。その操作がもう終わっていれば、"no" と答える。
            cancelled = pending.pop(request["of"], None)
            if cancelled:
                cancelled.set_result(None)
            _send(id=request["id"], r="yes" if cancelled else "no")
        else:
            cancelled = Future()
            pending[request["id"]] = cancelled
            requests.put((request, cancelled))
    # 標準入力の終わりを、serve に知らせる。
    requests.put(None)


def _arguments(request, cancelled, can):
    """操作の関数に渡す引数。"""
    if request["op"] == "acquire":
        wait = request.get("wait_ms", 0) / 1000
        return [wait, cancelled] if "cancel" in can else [wait]
    if request["op"] == "write":
        return [request["value"]]
    return []


def _failure(error, refusals):
    """例外を応答にする。refusals 以外の例外では、サーバーが実行したかどうかが分からない。"""
    result = "no" if isinstance(error, refusals) else "unknown"
    return {"r": result, "msg": f"{type(error).__name__}: {error}"}


def _answer(result):
    """関数の戻り値を応答にする。"""
    if isinstance(result, dict):
        return {"r": "yes", **result}
    return {"r": "yes" if result else "no"}


def unless_raised(function):
    """失敗を例外だけで知らせる関数を、できたら真を返す関数にする。"""

    def call():
        function()
        return True

    return call
