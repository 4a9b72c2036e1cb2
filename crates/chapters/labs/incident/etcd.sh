# 障害のときに、etcd のロックを調べて外すコマンド。
# 本と tests/incident は、アンカーごとに取り出して使う。通して実行するものではない。
# LOCK はロックの名前、HOLDER は holder で読んだ ModRevision である。

# 書き込めるかを確かめる。
# ANCHOR: probe
etcdctl alarm list
etcdctl put "$LOCK-probe" 1 && etcdctl del "$LOCK-probe"
# ANCHOR_END: probe

# いちばん古いキーと、そのリースの残りを表示する。待ち行列がなければ、LOCK そのものを読む。
# リースの ID は 10 進数で表示されるが、timetolive には 16 進数で渡す。
# ANCHOR: holder
KEY=$(etcdctl get --prefix "$LOCK/" --sort-by=CREATE --keys-only | head -1)
KEY=${KEY:-$LOCK}
etcdctl get "$KEY" -w fields | grep -E '^"(Key|Value|ModRevision|Lease|Count)"'
LEASE=$(etcdctl get "$KEY" -w fields | awk '/^"Lease"/ { print $3 }')
test "${LEASE:-0}" = 0 || etcdctl lease timetolive "$(printf %x "$LEASE")"
# ANCHOR_END: holder

# 取得の試みと、解放や失効を表示し続ける。
# ANCHOR: watch
etcdctl watch --prefix "$LOCK"
# ANCHOR_END: watch

# 読んだあとで変わっていなければ、キーを消す。KEY は、holder が設定したものである。
# txn の入力は、条件、成り立つときの操作、成り立たないときの操作を、空行で区切る。
# ANCHOR: release
printf 'mod("%s") = "%s"\n\ndel "%s"\n\n\n' "$KEY" "$HOLDER" "$KEY" | etcdctl txn
# ANCHOR_END: release

# 容量の上限に達したときに、履歴を捨て、ファイルを縮め、アラームを解除する。
# いまのリビジョンは、どのキーを読んでも応答のヘッダーにある。
# ANCHOR: reclaim
REVISION=$(etcdctl get any-key -w fields | awk '/^"Revision"/ { print $3 }')
etcdctl --command-timeout=5m compact --physical "$REVISION"
etcdctl --command-timeout=5m defrag --cluster && etcdctl alarm disarm
# ANCHOR_END: reclaim
