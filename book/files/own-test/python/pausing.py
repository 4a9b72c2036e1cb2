from threading import Event, Thread

WAIT = 5  # この秒数だけ進まなければ、相手を待っているとみなす
LIMIT = 30
next_to_pause = []


def pause():
    """起動したばかりのワーカーを、1 回だけ止める。"""
    if next_to_pause:
        worker = next_to_pause.pop()
        worker.is_paused = True
        worker.settled.set()
        worker.resumed.wait(LIMIT)


class Worker(Thread):
    def __init__(self, work):
        super().__init__(daemon=True)
        self.work = work
        self.is_paused = False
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
        next_to_pause.append(self)
        self.start()
        self.settled.wait(WAIT)
        next_to_pause.clear()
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
