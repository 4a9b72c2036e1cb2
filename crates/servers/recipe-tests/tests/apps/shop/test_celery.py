"""本物の Celery のワーカーを、ジョブの途中で kill -9 する。"""

import os
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager

from shop.support import PATIENCE, ShopTest, stocks
from shop.tasks import broker, greet, process


@contextmanager
def worker(*options, stall="", acks_late=""):
    """ワーカーを起動し、with を抜けるときに、子プロセスごと kill -9 する。"""
    command = [sys.executable, "-B", "-m", "celery", "-A", "shop.tasks", "worker", "-c1", *options]
    with tempfile.TemporaryDirectory() as scratch:
        env = {**os.environ, "STALL": stall, "ACKS_LATE": acks_late, "TMPDIR": scratch}
        command.append(f"--schedule={scratch}/schedule")
        with subprocess.Popen(command, env=env, start_new_session=True) as started:
            try:
                yield
            finally:
                os.killpg(started.pid, signal.SIGKILL)


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("ワーカーが進まない")
        time.sleep(0.05)


def times(place):
    return int(broker.get(place) or 0)


def is_queue_empty():
    return not broker.exists("celery", "unacked")


class Queue(ShopTest):
    def setUp(self):
        super().setUp()
        broker.flushall()

    def test_by_default_a_killed_job_is_lost_and_the_periodic_one_recovers_it(self):
        process.delay()
        with worker(stall="working"):
            wait_until(lambda: times("working") and is_queue_empty())
        greet.delay()
        with worker():
            wait_until(lambda: times("greeted") and is_queue_empty())
        self.assertEqual((times("working"), stocks()), (1, [100, 100]))
        with worker("--beat"):
            wait_until(lambda: times("committed") >= 2)
        self.assertEqual(stocks(), [92, 99])

    def test_with_acks_late_a_committed_job_runs_again_and_changes_nothing(self):
        process.delay()
        with worker(stall="committed", acks_late="1"):
            wait_until(lambda: times("committed"))
        with worker(acks_late="1"):
            wait_until(lambda: times("committed") >= 2)
        self.assertEqual((times("working"), stocks()), (2, [92, 99]))
