# 障害のときに、Consul のロックを調べて外すコマンド。
# 本と tests/incident は、アンカーごとに取り出して使う。通して実行するものではない。
# LOCK はキーの名前、HOLDER は holder で読んだセッションの ID である。

# キーを持っているセッションを表示する。
# ANCHOR: holder
consul kv get -detailed "$LOCK"
# ANCHOR_END: holder

# そのセッションのノードと TTL を表示する。
# ANCHOR: session
curl -s "$CONSUL_HTTP_ADDR/v1/session/info/$HOLDER"
# ANCHOR_END: session

# キーを消すと lock-delay が働かないので、セッションのほうを破棄する。
# ANCHOR: release
curl -s -X PUT "$CONSUL_HTTP_ADDR/v1/session/destroy/$HOLDER"
# ANCHOR_END: release
