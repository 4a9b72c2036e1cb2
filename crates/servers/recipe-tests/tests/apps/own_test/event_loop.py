"""FastAPI と SQLAlchemy の async のコードを、2 つのヘルパーで止める。"""

import asyncio

import pausing
import pausing_async
import pytest
import racing
import racing_fastapi
from fastapi.testclient import TestClient
from racing import assert_totals_agree, both_orders, expect, start_with_stock
from shop import READ, app


@both_orders
@pytest.mark.parametrize("clause, harm", [("", "8 個出荷して"), (" FOR UPDATE", "")])
def test_the_async_helper_is_red_and_then_green(clause, harm, first, monkeypatch):
    monkeypatch.setattr("shop.READ", READ + clause)
    start_with_stock(100)
    asyncio.run(racing_fastapi.race(first))
    expect(harm, assert_totals_agree)


def test_the_thread_helper_refuses_to_stop_an_event_loop(monkeypatch):
    async def pause_the_thread():
        pausing.pause()

    monkeypatch.setattr(racing_fastapi, "pause", pause_the_thread)
    start_with_stock(100)
    with TestClient(app, raise_server_exceptions=False) as client:

        def order():
            client.post("/orders", params={"quantity": 3})

        expect("pausing_async.py を使う", racing.race, order, order, "A")


def test_the_thread_helper_refuses_an_async_test():
    async def test():
        racing.race(pausing.pause, pausing.pause, "A")

    expect("pausing_async.py を使う", asyncio.run, test())


async def fail():
    raise KeyError


@pytest.mark.parametrize(
    "work, sentence", [(fail, "想定外のエラー"), (lambda: asyncio.sleep(999), "終わらない")]
)
def test_a_worker_that_fails_or_never_ends_fails_the_test(work, sentence, monkeypatch):
    async def test():
        async with pausing_async.Worker(work):
            pass

    monkeypatch.setattr(pausing_async, "WAIT", 0.1)
    monkeypatch.setattr(pausing_async, "LIMIT", 0.1)
    expect(sentence, asyncio.run, test())
