import asyncio
from contextlib import suppress

WAIT = 5  # この秒数だけ進まなければ、相手を待っているとみなす
LIMIT = 30
next_to_pause = []


async def pause():
    """起動したばかりのワーカーを、1 回だけ止める。"""
    if next_to_pause:
        worker = next_to_pause.pop()
        worker.is_paused = True
        worker.settled.set()
        await worker.resumed.wait()


class Worker:
    def __init__(self, work):
        self.work = work
        self.is_paused = False
        self.settled = asyncio.Event()  # 止まったか、終わった
        self.resumed = asyncio.Event()

    async def __aenter__(self):
        next_to_pause.append(self)
        self.task = asyncio.create_task(self.work())
        self.task.add_done_callback(lambda _: self.settled.set())
        with suppress(asyncio.TimeoutError):
            await asyncio.wait_for(self.settled.wait(), WAIT)
        next_to_pause.clear()
        return self

    async def resume(self):
        self.resumed.set()
        await asyncio.wait([self.task], timeout=WAIT)

    async def __aexit__(self, *_):
        self.resumed.set()
        _, unfinished = await asyncio.wait([self.task], timeout=LIMIT)
        self.task.cancel()
        assert not unfinished, "ワーカーが終わらない"
        if error := self.task.exception():
            raise AssertionError("想定外のエラー") from error
