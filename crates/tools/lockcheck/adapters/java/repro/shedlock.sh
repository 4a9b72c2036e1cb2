#!/usr/bin/env bash
# 使い捨ての PostgreSQL を起動し、StalledCommit.java を動かす。
set -euo pipefail
# Debian は、PostgreSQL のコマンドを PATH の外に置く。
PATH=$PATH$(printf ':%s' /usr/lib/postgresql/*/bin)
# OS が割り当てる範囲より下から選ぶ。
port=$((20000 + RANDOM % 10000))
directory=$(mktemp -d)
# PostgreSQL は、root では動かない。
as=(env -C "$directory")
if test "$(id -u)" = 0; then
  chown 65534 "$directory"
  as+=(setpriv --reuid=65534 --regid=65534 --clear-groups)
fi
trap '"${as[@]}" pg_ctl --silent -D data -m immediate stop; rm -rf "$directory"' EXIT
"${as[@]}" initdb --no-sync --no-locale -A trust -U postgres data >/dev/null
"${as[@]}" pg_ctl --silent -D data -l log -o "-h 127.0.0.1 -p $port -k $directory" start
timeout 120 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8 \
  -cp 'target/lockcheck/java/lib/*' "$(dirname "$0")/StalledCommit.java" 127.0.0.1:$port
