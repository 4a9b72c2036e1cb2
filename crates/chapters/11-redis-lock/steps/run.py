"""`run.py 名前` は、`lockcheck init python` のひな型の関数を、
`名前.py` のものに置き換えて動かす。
"""

import sys
from pathlib import Path

here = Path(__file__).resolve().parent
template = here.parents[2] / "servers/lockcheck/templates/python/adapter.py"
head, tail = template.read_text("utf-8").split("# ---- ここまで ----")
replacement = (here / f"{sys.argv[1]}.py").read_text("utf-8")
exec(head + replacement + tail, {})  # noqa: S102 本に載せたひな型と断片を、そのままつなぐため
