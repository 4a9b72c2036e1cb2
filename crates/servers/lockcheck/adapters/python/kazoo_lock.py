"""kazoo の Lock。

ドキュメントの勧めに従い、接続の状態が SUSPENDED か LOST になったら、失ったものとして扱う。
"""

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import CancelledError, LockTimeout
from kazoo.version import __version__

from protocol import ADDRS, NAME, TTL, lost, serve

client = KazooClient(hosts=ADDRS, timeout=TTL)
client.start()
lock = client.Lock(f"/{NAME}")


def on_state(state):
    if state != KazooState.CONNECTED and lock.is_acquired:
        lost()


def acquire(wait, cancelled):
    cancelled.add_done_callback(lambda _: lock.cancel())
    return lock.acquire(blocking=wait > 0, timeout=wait or None)


client.add_listener(on_state)
serve(
    {"acquire": acquire, "release": lock.release},
    library=f"kazoo {__version__}",
    kind="session",
    can=["wait", "lost", "cancel"],
    refusals=(CancelledError, LockTimeout),
)
