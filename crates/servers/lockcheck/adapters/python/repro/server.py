"""再現スクリプトが使う、使い捨ての Redis。"""

import os
import subprocess
import tempfile
import time
from contextlib import contextmanager


@contextmanager
def redis_server():
    """Redis を起動し、その Unix ソケットのパスを渡す。"""
    with tempfile.TemporaryDirectory() as directory:
        path = f"{directory}/redis.sock"
        command = ["redis-server", "--port", "0", "--unixsocket", path, "--save", ""]
        server = subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL)
        try:
            while not os.path.exists(path) and server.poll() is None:
                time.sleep(0.01)
            yield path
        finally:
            server.kill()
            server.wait()
