from httpx import ASGITransport, AsyncClient
from pausing_async import Worker, pause
from shop import app, engine
from sqlalchemy import event


@event.listens_for(engine.sync_engine, "before_cursor_execute")
def pause_at_write(connection, cursor, sql, *_):
    if sql.startswith("UPDATE demo_items"):
        # フックは同期の関数なので、ドライバーの接続を通して await する
        connection.connection.dbapi_connection.run_async(lambda _: pause())


async def order(quantity):
    async with AsyncClient(transport=ASGITransport(app)) as client:
        reply = await client.post("http://shop/orders", params={"quantity": quantity})
    assert reply.status_code in (200, 409), reply.text  # 409 は、競合による拒否


async def race(first):
    async with Worker(lambda: order(3)) as a:
        assert a.is_paused, "A が書き込みの直前まで来ない"
        # 別に取るロックがあれば、ここで A から取り上げる
        async with Worker(lambda: order(5)) as b:
            for worker in [b, a] if first == "B" else [a, b]:
                await worker.resume()
    await engine.dispose()  # 次のテストのイベントループに、接続を持ち越さない
