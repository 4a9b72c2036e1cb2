# 障害のときに、Redis のロックを調べて外すコマンド。
# 本と tests/incident は、アンカーごとに取り出して使う。通して実行するものではない。
# URL は接続先、LOCK はキーの名前、HOLDER は holder で読んだハッシュ値である。

# 書き込めるかを確かめる。
# ANCHOR: probe
redis-cli -u "$URL" SET "$LOCK-probe" 1 PX 1000
# ANCHOR_END: probe

# 持ち主の値、残りのミリ秒、値と期限から作ったハッシュ値を表示する。
# Redis 6 以前には PEXPIRETIME がないので、そのときは期限を 0 とする。
# ANCHOR: holder
redis-cli -u "$URL" --no-raw EVAL "
  local value = redis.call('GET', KEYS[1])
  if not value then return nil end
  local expiry = tonumber(redis.pcall('PEXPIRETIME', KEYS[1])) or 0
  return {value, redis.call('PTTL', KEYS[1]), redis.sha1hex(value .. expiry)}
" 1 "$LOCK"
# ANCHOR_END: holder

# 名前に LOCK を含むキーを、すべてのデータベースから探す。
# ANCHOR: find
for DB in $(redis-cli -u "$URL" INFO keyspace | grep -o '^db[0-9]*'); do
  redis-cli -u "$URL" -n "${DB#db}" --scan --pattern "*$LOCK*" | sed "s/^/$DB /"
done
# ANCHOR_END: find

# 値と残りのミリ秒に、キーの追い出しと FLUSH の回数を添えて、1 秒ごとに表示する。
# ANCHOR: watch
while sleep 1; do
  {
    date +%T
    redis-cli -u "$URL" --no-raw GET "$LOCK"
    redis-cli -u "$URL" PTTL "$LOCK"
    redis-cli -u "$URL" INFO all | grep -oE '(evicted_keys:|flush(db|all):calls=)[0-9]+'
  } | paste -sd ' ' -
done
# ANCHOR_END: watch

# 読んだあとで値も期限も変わっていなければ、キーを消す。
# ANCHOR: release
redis-cli -u "$URL" EVAL "
  local value = redis.call('GET', KEYS[1])
  local expiry = tonumber(redis.pcall('PEXPIRETIME', KEYS[1])) or 0
  if not value or redis.sha1hex(value .. expiry) ~= ARGV[1] then return 0 end
  return redis.call('DEL', KEYS[1])
" 1 "$LOCK" "$HOLDER"
# ANCHOR_END: release
