"""`run.py N` は、読者がステップ N まで書き換えたアダプターとして動く。

`lockcheck init python` のひな型に、本文に載せたファイルを順に差し込む。同じ名前の関数は、あとのものが残る。
"""
import re, sys
from pathlib import Path

here, step = Path(__file__).resolve().parent, int(sys.argv[1])
template = here.parents[2] / "tools/lockcheck/templates/python/adapter.py"
head, _, loop = re.split(r"(?m)^# ---- .*$", template.read_text("utf-8"))
steps = [(here / f"{number}.py").read_text("utf-8") for number in range(1, step + 1)]
if step >= 5:
    loop = (here / "loop.py").read_text("utf-8")
exec("\n".join([head, *steps, loop]), {})
