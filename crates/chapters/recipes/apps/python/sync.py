import requests


def sync(db, url):  # 1 分おきに呼ぶ。db は自動コミットの psycopg の接続
    stocks = dict(db.execute("SELECT id, stock FROM items").fetchall())
    requests.put(url, json=stocks, timeout=10).raise_for_status()
