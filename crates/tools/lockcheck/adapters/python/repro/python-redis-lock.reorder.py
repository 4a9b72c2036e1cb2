#!/usr/bin/env -S target/lockcheck/python/current/bin/python -B
"""タイムアウトした解放があとから届くと、同じ Lock が取得し直したロックを消す。"""

from unittest.mock import DEFAULT, patch

import redis
import redis_lock

from server import redis_server

with redis_server() as path:
    client = redis.Redis(unix_socket_path=path)
    a = redis_lock.Lock(client, "job", expire=60, auto_renewal=True)
    b = redis_lock.Lock(client, "job", expire=60, auto_renewal=True)
    assert a.acquire(blocking=False)

    # 最初のリクエストだけを、送らずに取っておく。redis-py は 5 秒でタイムアウトし、新しい接続で送り直す。
    connection = client.connection_pool.get_connection()
    client.connection_pool.release(connection)
    send = connection.send_packed_command
    skip_first = [None] + [DEFAULT] * 99
    with patch.object(
        connection, "send_packed_command", wraps=send, side_effect=skip_first
    ) as held:
        a.release()
    assert a.acquire(blocking=False)
    assert not b.acquire(blocking=False)

    send(held.call_args_list[0].args[0])
    connection.read_response()
    assert b.acquire(blocking=False), "再現しなかった: A のロックは残っている"
    print("再現した: 遅れて届いた前の解放が A の新しいロックを消し、B も取得した")
