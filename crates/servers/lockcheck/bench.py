#!/usr/bin/env python3
"""lockcheck の速さと、正しいロックを疑わないことを測り、上限と比べる。

    crates/servers/lockcheck/bench.py speed
        成績表 1 枚の時間。空いた 2 コアのマシンで動かす
    crates/servers/lockcheck/bench.py stability
        正しいロックの成績表を 100 枚、コアごとに 2 つのビジーループの横で作る

カードの名前は adapters/*/cards のものである。アダプターは、先に .ci/cards で入れておく。
"""

import os
import shlex
import subprocess
import sys
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
LOCKCHECK = os.environ.get("LOCKCHECK", "target/debug/lockcheck")
# 正しいロックのカード。
RIGHT = ["redis-py", "right-memcached", "right-postgres", "step-10", "flock"]
# stability で、カードごとに作る成績表の枚数。
ROUNDS = 20
# lockcheck の終了コード。2 は、動かせなかったことを表す。
PASSED = 0
FAILED = 1
UNDECIDED = 3


def arguments_of(name):
    """カード name の、lockcheck に渡す引数。カードは 1 行で、名前の後ろに引数が並ぶ。"""
    for file in HERE.glob("adapters/*/cards"):
        for line in file.read_text().splitlines():
            if line.startswith(name + " "):
                return shlex.split(line)[1:]
    raise LookupError(name)


def run_card(name, *options):
    """成績表を 1 枚作り、終了コードと、かかった秒数を返す。"""
    subcommand, *arguments = arguments_of(name)
    return run(name, subcommand, *options, *arguments)


def run(name, *arguments):
    """lockcheck を動かす。返すものは、run_card と同じである。"""
    command = [LOCKCHECK, *arguments]
    began = time.monotonic()
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    seconds = time.monotonic() - began
    print(f"{name}: 終了コード {done.returncode}、{seconds:.0f} 秒", file=sys.stderr)
    if done.returncode != PASSED:
        print(done.stderr, done.stdout, file=sys.stderr)
    return done.returncode, seconds


def speed():
    """成績表 1 枚の時間を測る。結果の文と、上限に収まったかの組を返していく。"""
    # limit は、かかってよい秒数である。
    for title, options, limit in [("既定", [], 30), ("--all", ["--all"], 180)]:
        code, seconds = run_card("redis-py", *options)
        is_met = code == PASSED and seconds <= limit
        yield f"redis-py、{title}: {seconds:.0f} 秒(上限は {limit} 秒)", is_met

    pool = ["python3", "-B", "-S", HERE / "tests/locks/pool.py"]
    code, seconds = run("pool", "run", "--server", "postgres", "--", *pool)
    yield (
        f"故障なしで破れるロック: {seconds:.0f} 秒(上限は 10 秒)",
        code == FAILED and seconds <= 10,
    )


def stability():
    """負荷の下で、正しいロックを不合格にしないかを測る。返すものは、speed と同じである。"""
    # このスクリプトが強制終了されてもループが残り続けないように、時間を限る。
    spin = ["timeout", "4h", "sh", "-c", "while :; do :; done"]
    loops = [subprocess.Popen(spin) for _ in range(2 * os.cpu_count())]
    try:
        runs = [run_card(name) for name in RIGHT * ROUNDS]
    finally:
        for loop in loops:
            loop.terminate()
            loop.wait()

    codes = [code for code, _ in runs]
    failed = codes.count(FAILED)
    undecided = codes.count(UNDECIDED)
    # パニックやシグナルで終わった実行も、動かせなかったものに数える。
    broken = sum(code not in (PASSED, FAILED, UNDECIDED) for code in codes)
    yield f"{len(codes)} 枚のうち、不合格は {failed} 枚(上限は 0 枚)", failed == 0
    # 判定できなかった枚数は、報告するだけで、上限を設けない。
    yield f"動かせなかったのは {broken} 枚、判定できなかったのは {undecided} 枚", broken == 0


def main():
    """引数で選んだ測定をして、結果を表示する。上限を超えた値があれば、異常終了する。"""
    measures = {"speed": speed, "stability": stability}
    # 引数をつないで引くので、引数がないときも多すぎるときも、使い方を表示する。
    measure = measures.get(" ".join(sys.argv[1:]))
    if not measure:
        sys.exit(__doc__)

    # カードの中のパスは、リポジトリのルートから書いてある。
    os.chdir(HERE.parents[2])
    results = list(measure())

    print(f"測った日: {time.strftime('%F')}、{os.cpu_count()} コア")
    for line, _ in results:
        print(line)
    if not all(is_met for _, is_met in results):
        sys.exit("限度を満たさない値がある。限度ではなく、lockcheck を直す。")


main()
