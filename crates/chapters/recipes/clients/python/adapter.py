"""lockcheck のアダプター。引数は、SQL のディレクトリ。"""
import json, os, sys
from pathlib import Path
from lease import Leases

SQL = Path(sys.argv[1])
HOST, PORT = os.environ["LOCK_ADDRS"].split(":")
NAME, TTL_MS = os.environ["LOCK_NAME"], int(os.environ["LOCK_TTL_MS"])


def connect():
    server = dict(host=HOST, port=int(PORT), autocommit=True)
    if SQL.name == "mysql":
        import pymysql
        return pymysql.connect(**server, user="root", database="test",
                               ssl_disabled=True)
    import psycopg
    return psycopg.connect(**server, user="postgres", sslmode="disable")


def create(db, name):
    schema = (SQL / "schema.sql").read_text("utf-8").replace("demo", name)
    for statement in schema.split(";")[:-1]:
        try:
            db.cursor().execute(statement)
        except Exception:  # 同時の CREATE TABLE は、片方が失敗する。
            db.cursor().execute(statement)


def serve(open_leases):
    leases, lease = open_leases(), None
    create(leases.db, NAME)
    ready = dict(ev="ready", v=1, kind="lease", can=["renew", "read", "write"])
    print(json.dumps(ready), flush=True)
    for request in map(json.loads, sys.stdin):
        ok, reply = False, {"id": request["id"]}
        try:
            leases = leases or open_leases()
            match request["op"]:
                case "acquire":
                    if ok := leases.acquire(NAME, TTL_MS):
                        lease, reply["token"] = ok, str(ok.token)
                case "renew" if lease:
                    ok = leases.renew(lease, TTL_MS)
                case "release" if lease:
                    ok = leases.release(lease)
                case "read" if lease:
                    reply["value"] = leases.read(lease, NAME)
                    ok = reply["value"] is not None
                case "write" if lease:
                    ok = leases.write(lease, NAME, request["value"])
            reply["r"] = "yes" if ok else "no"
        except Exception as error:  # 次の操作の前に、接続し直す。
            leases, reply["r"], reply["msg"] = None, "unknown", repr(error)
        print(json.dumps(reply), flush=True)


if __name__ == "__main__":
    serve(lambda: Leases(connect(), (SQL / "lease.sql").read_text("utf-8")))
