#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""タイムアウトした解放があとから届くと、同じ Lock が取得し直したロックを消す。"""

from itertools import chain, repeat
from unittest.mock import DEFAULT, patch

import redis
import redis_lock

from server import redis_server


def release_late(client, lock):
    """lock を解放する。最初のリクエストは送らずに取っておき、それを届ける関数を返す。

    redis-py は 5 秒でタイムアウトし、接続し直して再送するので、解放そのものは成功する。
    """
    # プールに戻した接続は、次のコマンドでも使われる。
    connection = client.connection_pool.get_connection()
    client.connection_pool.release(connection)
    send = connection.send_packed_command
    # 1 回目は何もせずに戻る。DEFAULT の回は、本物の send が呼ばれる。
    skip_first = chain([None], repeat(DEFAULT))
    with patch.object(connection, "send_packed_command", wraps=send, side_effect=skip_first) as spy:
        lock.release()
    withheld = spy.call_args_list[0].args[0]

    def deliver():
        send(withheld)
        connection.read_response()

    return deliver


with redis_server() as path:
    client = redis.Redis(unix_socket_path=path)
    a = redis_lock.Lock(client, "job", expire=60, auto_renewal=True)
    b = redis_lock.Lock(client, "job", expire=60, auto_renewal=True)
    a_acquired = a.acquire(blocking=False)
    assert a_acquired

    deliver_release = release_late(client, a)
    a_acquired = a.acquire(blocking=False)
    b_acquired = b.acquire(blocking=False)
    assert a_acquired
    assert not b_acquired

    deliver_release()
    b_acquired = b.acquire(blocking=False)
    assert b_acquired, "再現しなかった: A のロックは残っている"
    print("再現した: 遅れて届いた前の解放が A の新しいロックを消し、B も取得した")
