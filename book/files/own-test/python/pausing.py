import asyncio
from threading import Event, Thread

WAIT = 5  # この秒数だけ進まなければ、相手を待っているとみなす
LIMIT = 30
ASYNC = "async のコードには、「フレームワークでの書き方」の pausing_async.py を使う"
next_to_pause = []


def is_on_event_loop():
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True


def pause():
    """起動したばかりのワーカーを、1 回だけ止める。"""
    if next_to_pause:
        worker = next_to_pause.pop()
        worker.is_paused = True
        worker.is_async = is_on_event_loop()  # ループごと止めると、B が始まらない
        worker.settled.set()
        worker.resumed.wait(LIMIT)


class Worker(Thread):
    def __init__(self, work):
        super().__init__(daemon=True)
        self.work = work
        self.is_paused = False
        self.is_async = False
        self.error = None
        self.settled = Event()  # 止まったか、終わった
        self.resumed = Event()

    def run(self):
        try:
            self.work()
        except Exception as error:
            self.error = error
        self.settled.set()

    def __enter__(self):
        assert not is_on_event_loop(), ASYNC
        next_to_pause.append(self)
        self.start()
        self.settled.wait(WAIT)
        next_to_pause.clear()
        if self.is_async:
            self.resume()
            raise AssertionError(ASYNC)
        return self

    def resume(self):
        self.resumed.set()
        self.join(WAIT)

    def __exit__(self, *_):
        self.resumed.set()
        self.join(LIMIT)
        assert not self.is_alive(), "ワーカーが終わらない"
        if self.error:
            raise AssertionError("想定外のエラー") from self.error
