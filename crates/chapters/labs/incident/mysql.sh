# 障害のときに、MySQL のロックを調べて外すコマンド。
# 本と tests/incident は、アンカーごとに取り出して使う。通して実行するものではない。
# LOCK は GET_LOCK に渡す名前、HOLDER と STARTED は holder で読んだ id と trx_started である。

# 読み取り専用の設定と、書き込みを待たされている接続の数を表示する。どちらも 0 なら書き込める。
# ANCHOR: probe
mysql -Ne "SELECT @@read_only, COUNT(*) FROM performance_schema.processlist
  WHERE state RLIKE 'semi-sync ACK|global read lock|commit lock'"
# ANCHOR_END: probe

# ロックの持ち主と、トランザクションや文の途中にある接続を並べる。
# ANCHOR: holder
mysql -Ee "SELECT id, id = IS_USED_LOCK('$LOCK') AS holds,
    (SELECT GROUP_CONCAT(DISTINCT object_name) FROM performance_schema.data_locks
      WHERE engine_transaction_id = trx_id) AS tables,
    (SELECT GROUP_CONCAT(blocking_pid) FROM sys.innodb_lock_waits
      WHERE waiting_pid = id) AS waits_for,
    host, command, state, trx_started, info
  FROM performance_schema.processlist
    LEFT JOIN information_schema.innodb_trx ON trx_mysql_thread_id = id
  WHERE id <> CONNECTION_ID()
    AND (id = IS_USED_LOCK('$LOCK') OR trx_id IS NOT NULL OR info IS NOT NULL)"
# ANCHOR_END: holder

# 持ち主の接続の ID を、1 秒ごとに表示する。
# ANCHOR: watch
while sleep 1; do mysql -Ne "SELECT NOW(), IS_USED_LOCK('$LOCK')"; done
# ANCHOR_END: watch

# 同じトランザクションが続いていれば、接続を切る。KILL には条件を書けないので、SELECT で文を作る。
# ANCHOR: abort
mysql -Ne "SELECT CONCAT('KILL ', trx_mysql_thread_id, ';')
  FROM information_schema.innodb_trx
  WHERE trx_mysql_thread_id = $HOLDER AND trx_started = '$STARTED'" | mysql -v
# ANCHOR_END: abort

# まだ持ち主で、ほかの処理が使っている最中でなければ、接続を切る。
# ANCHOR: release
mysql -Ne "SELECT CONCAT('KILL ', id, ';') FROM performance_schema.processlist
    LEFT JOIN information_schema.innodb_trx ON trx_mysql_thread_id = id
  WHERE id = $HOLDER AND id = IS_USED_LOCK('$LOCK')
    AND command = 'Sleep' AND trx_id IS NULL" | mysql -v
# ANCHOR_END: release
