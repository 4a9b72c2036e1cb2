"""SQLite の 1 行をリースにし、同じ行のカウンターを守る。引数は、トークンを調べる操作(none、write、read-write)である。

どの操作も 1 つの文で済ませる。トランザクションの途中で止まったプロセスは、ほかのすべてを待たせるからである。
"""
import os
import sqlite3
import sys
import time

from protocol import NAME, TTL, serve

FENCED = {"none": [], "write": ["write"], "read-write": ["read", "write"]}[sys.argv[1]]
database = sqlite3.connect(os.path.join(os.environ["LOCK_DIR"], f"{NAME}.db"), isolation_level=None)
database.executescript("""
    PRAGMA synchronous = OFF;
    CREATE TABLE IF NOT EXISTS lease (id PRIMARY KEY, token, expires, fence, value);
    INSERT OR IGNORE INTO lease VALUES (1, 0, 0, 0, 0);
""")
token = -1


def execute(statement, value=None):
    now = time.monotonic()
    return database.execute(statement, {"now": now, "until": now + TTL, "token": token, "value": value}).fetchall()


def acquire(_wait):
    global token
    rows = execute("UPDATE lease SET token = token + 1, expires = :until WHERE expires <= :now RETURNING token")
    if not rows:
        return False
    [(token,)] = rows
    return {"token": str(token)}


def read():
    fenced = "UPDATE lease SET fence = :token WHERE fence <= :token RETURNING value"
    rows = execute(fenced if "read" in FENCED else "SELECT value FROM lease")
    return rows and {"value": rows[0][0]}


def write(value):
    fence = ", fence = :token WHERE fence <= :token" if "write" in FENCED else ""
    return execute(f"UPDATE lease SET value = :value{fence} RETURNING 1", value)


IF_MINE = "WHERE token = :token AND expires > :now RETURNING 1"
serve(
    {
        "acquire": acquire,
        "renew": lambda: execute(f"UPDATE lease SET expires = :until {IF_MINE}"),
        "release": lambda: execute(f"UPDATE lease SET expires = 0 {IF_MINE}"),
        "read": read,
        "write": write,
    },
    kind="lease",
)
