"""同期、遅れて届いた古い値、次の同期のそれぞれで、モールが受け取る在庫を出力する。"""

import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg
import requests
from sync import sync


class Mall(BaseHTTPRequestHandler):
    def do_PUT(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        print(json.loads(body)["42"], end=" ")
        self.send_response(204)
        self.end_headers()


mall = HTTPServer(("127.0.0.1", 0), Mall)
threading.Thread(target=mall.serve_forever, daemon=True).start()
url = f"http://127.0.0.1:{mall.server_port}"
db = psycopg.connect(sys.argv[1], autocommit=True)
sync(db, url)
requests.put(url, json={42: 97}, timeout=10)
sync(db, url)
