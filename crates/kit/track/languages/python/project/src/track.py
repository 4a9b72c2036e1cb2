"""リクエストと応答の型と、判定との通信。このファイルは、書き換えなくてよい。

時刻と時間の単位は、ミリ秒である。まだ使わない数には、0 を入れる。
"""

import os
import socket
import sys
import threading
import traceback
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, fields
from functools import lru_cache

# まだ誰も書いていないストアの在庫。
INITIAL_STOCK = 100


class Request:
    """リクエスト。初めの 3 つはロックサーバーが、残りはストアが受ける。"""


@dataclass(frozen=True)
class Acquire(Request):
    """ロックを取得する。"""

    name: str


@dataclass(frozen=True)
class Renew(Request):
    """リースを延長する。"""

    name: str
    token: int


@dataclass(frozen=True)
class Release(Request):
    """ロックを解放する。"""

    name: str
    token: int


@dataclass(frozen=True)
class Read(Request):
    """在庫を読む。"""


@dataclass(frozen=True)
class Write(Request):
    """在庫を書く。"""

    token: int
    value: int


@dataclass(frozen=True)
class Register(Request):
    """トークンを登録して、在庫を読む。"""

    token: int


@dataclass(frozen=True)
class Apply(Request):
    """注文がまだ反映されていなければ、在庫を書く。"""

    token: int
    value: int
    order: int


class Reply:
    """サーバーの応答。"""


@dataclass(frozen=True)
class Granted(Reply):
    """取得か延長に成功した。リースは、あと left ミリ秒続く。"""

    token: int
    left: int


@dataclass(frozen=True)
class Busy(Reply):
    """holder が使用中である。"""

    holder: str
    token: int
    left: int


@dataclass(frozen=True)
class Ok(Reply):
    """解放したか、書いた。"""


@dataclass(frozen=True)
class Refused(Reply):
    """持ち主でないなどの理由で、何もしなかった。"""


@dataclass(frozen=True)
class Value(Reply):
    """読んだ在庫。"""

    value: int


@dataclass(frozen=True)
class Stale(Reply):
    """トークンが max より古いので、何もしなかった。"""

    max: int


@dataclass(frozen=True)
class Error(Reply):
    """このサーバーには処理できないリクエストである。"""


@dataclass(frozen=True)
class Order:
    """ワーカーが処理する注文。"""

    id: int  # 1 以上で、同じ注文がもう一度届いたときも変わらない
    quantity: int  # 在庫から引いて、出荷する個数
    boxes: int  # 検品する箱の数
    inspection: int  # 1 箱の検品にかかる時間。ワーカーの時計でも、これを超えない


class Io:
    """ワーカーにできることのすべて。"""

    def __init__(self, exchange):
        self._exchange = exchange

    def ask(self, request: Request) -> Reply | None:
        """リクエストを送り、応答を待つ。

        None はタイムアウトで、サーバーが実行したかどうかは分からない。
        """
        return self._call(_encode(request))

    def inspect(self):
        """1 箱を検品する。検品機は 1 台しかないので、ロックを持っている間に使う。"""
        self._call("INSPECT")

    def ship(self, quantity: int, key: int | None = None) -> bool:
        """倉庫に出荷を依頼する。False はタイムアウトで、出荷されたかは分からない。

        key を添えると、倉庫は同じキーの 2 回目からの依頼を無視する。
        """
        line = f"SHIP {quantity}" if key is None else f"SHIP {quantity} {key}"
        return self._call(line) is not None

    def sleep(self, duration: int):
        """少なくとも duration ミリ秒待つ。"""
        self._call(f"SLEEP {duration}")

    def now(self) -> int:
        """このワーカーの単調時計。戻ることはないが、0 の時点はプロセスごとに違う。"""
        return self._call_for_number("NOW")

    def unique(self, name: str) -> str:
        """A から A-7 のような、どのプロセスのものとも違う名前を、呼ぶたびに作る。"""
        number = self._call_for_number("RANDOM")
        # 数をつけても名前の長さの上限に収まるように、元の名前は 3 文字までにする。
        return f"{name[:3]}-{number}"

    def _call_for_number(self, line):
        """line を送り、答えの数を返す。時刻と乱数も、在庫と同じ Value の形で届く。"""
        return self._call(line).value

    def _call(self, line):
        """line を送り、答えを返す。"""
        if _IS_TRACING:
            _tell(_places(traceback.extract_stack()))
        return _parse(self._exchange(line + "\n"))


class Disk:
    """再起動をまたいで残る、追記だけの記録。1 件は、丸ごと残るか、丸ごと消える。"""

    def __init__(self, records, output):
        # output は、接続がまだ送っていない行である。ここに足した操作は、次の応答より先に届く。
        self._records = records
        self._output = output

    def records(self) -> list[list[int]]:
        """これまでに残っている記録。古い順に並ぶ。"""
        return [list(record) for record in self._records]

    def append(self, record: list[int]):
        """追記する。OS のキャッシュに入るだけで、sync の前に電源が落ちると消えうる。"""
        self._records.append(list(record))
        self._output.append(f"APPEND {' '.join(map(str, record))}\n")

    def sync(self):
        """追記した記録がディスクに届くまで待つ(fsync)。"""
        self._output.append("SYNC\n")


# 行の初めの語と、その型。行は、型の名前を大文字にした語のあとに、フィールドを定義の順に並べる。
_KINDS = {kind.__name__.upper(): kind for kind in Request.__subclasses__() + Reply.__subclasses__()}


# 判定は、同じ行を何万回も送る。
@lru_cache(maxsize=4096)
def _parse(line):
    """行を、リクエストか応答にする。届く行は判定が作ったものなので、形は確かめない。"""
    if line == "TIMEOUT":
        return None
    head, *words = line.split()
    kind = _KINDS[head]
    texts = ("name", "holder")
    values = [word if it.name in texts else int(word) for it, word in zip(fields(kind), words)]
    return kind(*values)


def _encode(message):
    """リクエストか応答を、改行のない 1 行にする。"""
    # ほかの値は、判定が読者に見せられるように、そのまま書く。
    if not isinstance(message, (Request, Reply)):
        return repr(message)
    # vars は、フィールドを定義の順に返す。
    head = type(message).__name__.upper()
    return " ".join([head, *map(str, vars(message).values())])


# 判定が、不合格の実行を繰り返しているか。そのときだけ、ソースの場所を知らせる。
_IS_TRACING = "MY_LOCK_TRACE" in os.environ


def _places(frames):
    """frames にある、読者のファイルと行。内側の呼び出しから並ぶ。"""
    here = os.path.dirname(__file__)
    own = [it for it in frames if it.filename.startswith(here) and it.filename != __file__]
    return [f"{os.path.relpath(it.filename)}:{it.lineno}" for it in reversed(own)]


def _tell(places):
    """places の初めの場所を、判定に知らせる。"""
    if _IS_TRACING and places:
        print(f"\x1eat {places[0]}")


class _Killed(BaseException):
    """KILL が届いたか、接続が切れた。except Exception では捕まらない。"""


# _Killed をこの回数だけ捕まえたワーカーは、except: でやり直し続けている。
_MOST_KILLS = 10
# そのワーカーに返す、作り物の答え。ここにない呼び出しには、OK を返す。
_SUCCESSES = {
    **dict.fromkeys(["ACQUIRE", "RENEW"], "GRANTED 1 1000000"),
    **dict.fromkeys(["READ", "REGISTER", "NOW", "RANDOM"], "VALUE 100"),
}


@dataclass(frozen=True)
class _Program:
    """読者の書いた、2 つのサーバーのクラスと、ワーカーの関数。"""

    lock_class: type
    store_class: type
    run: Callable


class _Connection:
    """判定との 1 本の接続。その上で、サーバーかワーカーを 1 つずつ動かす。"""

    def __init__(self, peer):
        self.peer = peer
        self.output = []  # まだ送っていない行
        self.lines = deque()  # 届いていて、まだ読んでいない行
        self.partial = b""  # 最後の改行よりあとに届いた、行の途中
        self.is_closed = False  # 接続が切れた
        self.kills = 0  # いまのサーバーかワーカーに、_Killed を投げた回数

    def read_line(self):
        """次の行を返す。接続が切れたら、None を返す。"""
        while not self.lines:
            try:
                # 受信を待つ直前にだけ送るので、続けて届いた行への応答は 1 回の送信にまとまる。
                self.flush()
                chunk = self.peer.recv(65536)
            except ConnectionError:
                return None
            if not chunk:
                return None
            *complete, self.partial = (self.partial + chunk).split(b"\n")
            self.lines.extend(complete)
        return self.lines.popleft().decode()

    def flush(self):
        """まだ送っていない行を、まとめて送る。"""
        if self.output:
            self.peer.sendall("".join(self.output).encode())
            self.output.clear()

    def exchange(self, text=""):
        """text を output に足し、次の行を読む。KILL のあとは、finally から呼ばれても足さない。"""
        # スレッドは外から止められない。何も送らずに成功を返し続けて、注文を終えさせる。
        if self.kills >= _MOST_KILLS:
            return _SUCCESSES.get(text.split()[0], "OK")
        if not self.kills:
            if text:
                self.output.append(text)
            line = self.read_line()
            self.is_closed = line is None
            if not self.is_closed and line != "KILL":
                return line
        self.kills += 1
        raise _Killed

    def converse(self, program):
        """接続が切れるまで、起動と KILL を繰り返す。"""
        with self.peer:
            # 短い行を交互に送るので、Nagle アルゴリズムによる遅延を避ける。
            self.peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while not self.is_closed:
                self.kills = 0
                try:
                    self.start(program)
                except _Killed:
                    continue
                except BaseException as error:
                    # 読者のコードの例外は、sys.exit も含めて表示し、この接続だけを閉じる。
                    places = _places(traceback.extract_tb(error.__traceback__))
                    print(f"{type(error).__name__}: {error}", *places[:5], sep="\n  ")
                    _tell(places)
                    self.flush()
                    return

    def start(self, program):
        """ディスクの記録と役割を受け取り、その役割を KILL が届くまで動かす。"""
        disk, role = self.receive_disk()
        match role:
            case ["LOCK", ttl]:
                lock = program.lock_class(int(ttl), disk)
                self.serve(lock.handle)
            case ["STORE"]:
                store = program.store_class(disk)
                # ストアは時刻を使わないので、捨てる。
                self.serve(lambda _, request: store.handle(request))
            case ["WORKER", name, *numbers]:
                # 注文の数は、Order のフィールドと同じ順に届く。
                order = Order(*map(int, numbers))
                program.run(Io(self.exchange), name, order)
                # 終わったことを知らせて、KILL を待つ。
                self.exchange("DONE\n")

    def receive_disk(self):
        """役割の行より前に届く RECORD の行から、ディスクを復元する。続く役割の行の語も返す。"""
        records = []
        while True:
            words = self.exchange().split()
            if words[0] != "RECORD":
                return Disk(records, self.output), words
            records.append([int(word) for word in words[1:]])

    def serve(self, handle):
        """リクエストに答え続ける。最初の Ok は、起動できたという知らせである。"""
        reply = Ok()
        while True:
            line = self.exchange(_encode(reply) + "\n")
            # 届く行は、「AT 時刻 リクエスト」の形である。
            _, now, request = line.split(" ", 2)
            reply = handle(int(now), _parse(request))


_start_thread = threading.Thread.start


def _start_outside_a_run(thread):
    """スレッドを起動する。サーバーかワーカーの中からなら、拒否する。"""
    if threading.current_thread().name == "track":
        sys.exit(
            "判定は、自分で作ったスレッドを動かせない。ワーカーは延長も同じ流れの中で行い、"
            "サーバーは保存も now と期限の比較も handle の中で行う。"
        )
    _start_thread(thread)


def host(lock_class, store_class, run):
    """判定からの接続を待ち、接続ごとにサーバーかワーカーを動かす。"""
    program = _Program(lock_class, store_class, run)
    threading.Thread.start = _start_outside_a_run
    # 空いているポートで待ち受け、そのアドレスを判定に伝える。
    listener = socket.create_server(("127.0.0.1", 0))
    # sys.stdout は main.py が差し替えているので、アドレスは元の標準出力に書く。
    print(*listener.getsockname(), sep=":", file=sys.__stdout__, flush=True)
    while True:
        peer, _ = listener.accept()
        converse = _Connection(peer).converse
        threading.Thread(name="track", target=converse, args=[program], daemon=True).start()
