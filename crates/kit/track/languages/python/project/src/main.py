"""3 つのファイルを、1 つのプログラムにまとめる。このファイルは、書き換えなくてよい。"""

import sys


def main():
    if sys.version_info < (3, 10):  # noqa: UP036 古い Python で動かした読者に知らせる
        sys.exit("Python が古いので、python3 を 3.10 以上にする。")
    if sys.argv[1:] not in (["host"], ["check"]):
        sys.exit("このプログラムは、cargo judge などのコマンドから動かす(README.md)。")
    # 標準出力はアドレスを伝えるのに使うので、ほかの表示は標準エラー出力に回す。
    sys.stdout = sys.stderr
    # 古い Python は match を読めないので、確かめたあとで読み込む。
    from lock import Lock
    from store import Store
    from track import host
    from worker import run

    # check は、ここまでの読み込みができることだけを確かめる。
    if sys.argv[1] == "host":
        host(Lock, Store, run)


if __name__ == "__main__":
    main()
