import requests

READ = """SELECT access, refresh, expires_at < now() + '1 min'
FROM credentials WHERE id = 1 FOR UPDATE"""
WRITE = """UPDATE credentials SET access = %s, refresh = %s,
  expires_at = now() + %s * INTERVAL '1 second' WHERE id = 1"""


def access_token(db, url):  # db は自動コミットの psycopg の接続
    with db.transaction():
        db.execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")
        access, refresh, is_stale = db.execute(READ).fetchone()
        if not is_stale:
            return access
        form = {"grant_type": "refresh_token", "refresh_token": refresh}
        response = requests.post(url, form, timeout=5)  # 15 秒より短くする
        response.raise_for_status()
        new = response.json()
        refresh = new.get("refresh_token", refresh)
        db.execute(WRITE, [new["access_token"], refresh, new["expires_in"]])
        return new["access_token"]
