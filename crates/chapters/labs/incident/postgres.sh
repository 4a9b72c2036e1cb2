# 障害のときに、PostgreSQL のロックを調べて外すコマンド。
# 本と tests/incident は、アンカーごとに取り出して使う。通して実行するものではない。
# LOCK、HOLDER、STARTED は、holder で読んだキー、pid、xact_start である。

# 書き込みをコミットできるかを、あとに何も残さずに確かめる。
# ANCHOR: probe
psql -c 'CREATE TEMP TABLE lock_probe () ON COMMIT DROP'
# ANCHOR_END: probe

# ロックを持つ接続と、開いているトランザクションを並べる。
# 勧告的ロックのキーは、classid と objid に分かれている。objsubid は、キーの引数の数である。
# 16384 未満の OID はシステムのものなので、除く。
# ANCHOR: holder
psql -xc "SELECT pid, holds, pg_blocking_pids(pid) AS waits_for,
    client_addr, state, xact_start, backend_xid, query
  FROM pg_stat_activity LEFT JOIN (
    SELECT pid, array_agg(DISTINCT CASE objsubid
      WHEN 1 THEN (classid::int8 << 32 | objid::int8)::text
      WHEN 2 THEN classid::int4 || '/' || objid::int4
      ELSE relation::regclass::text END) AS holds
    FROM pg_locks WHERE granted AND (locktype = 'advisory' OR relation >= 16384)
    GROUP BY pid) AS locks USING (pid)
  WHERE datname = current_database() AND (holds IS NOT NULL OR xact_start < now())
  ORDER BY xact_start NULLS FIRST"
# ANCHOR_END: holder

# 勧告的ロックの持ち主とキーを、1 秒ごとに表示する。
# ANCHOR: watch
while sleep 1; do
  psql -P pager=off -Atc "SELECT now(), datname, pid, CASE objsubid
      WHEN 1 THEN (classid::int8 << 32 | objid::int8)::text
      ELSE classid::int4 || '/' || objid::int4 END
    FROM pg_locks JOIN pg_stat_activity USING (pid)
    WHERE locktype = 'advisory' AND granted"
done
# ANCHOR_END: watch

# 同じトランザクションが続いていれば、接続を切る。
# ANCHOR: abort
psql -Atc "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE pid = $HOLDER AND xact_start = '$STARTED'"
# ANCHOR_END: abort

# まだ持ち主で、ほかの処理が使っている最中でなければ、接続を切る。
# ANCHOR: release
psql -Atc "SELECT pg_terminate_backend(pid)
  FROM pg_locks JOIN pg_stat_activity USING (pid)
  WHERE pid = $HOLDER AND state = 'idle' AND datname = current_database()
    AND locktype = 'advisory' AND '$LOCK' = CASE objsubid
      WHEN 1 THEN (classid::int8 << 32 | objid::int8)::text
      ELSE classid::int4 || '/' || objid::int4 END"
# ANCHOR_END: release
