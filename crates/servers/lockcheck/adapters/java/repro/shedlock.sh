#!/usr/bin/env bash
# ShedLock は、A が COMMIT の前に止まると、lockAtMostFor を過ぎても B を行ロックで待たせる。
# 使い捨ての PostgreSQL を起動し、StalledCommit.java を動かす。
#
# リポジトリのルートから実行する。再現すれば 0 で終わる。
# PostgreSQL、JDK、Maven が必要である。
# 先に crates/servers/lockcheck/adapters/java/install を実行しておく。
set -euo pipefail
# Debian は、PostgreSQL のコマンドを PATH の外に置く。
PATH=$PATH$(printf ':%s' /usr/lib/postgresql/*/bin)
# OS が割り当てる範囲より下で、lockcheck ともほかの再現とも重ならない範囲から選ぶ。
port=$((32500 + $$ % 250))
directory=$(mktemp -d)

# PostgreSQL は root では動かないので、root なら nobody(ID は 65534)として動かす。
as_owner=(env -C "$directory")
if test "$(id -u)" = 0; then
  nobody=65534
  chown "$nobody" "$directory"
  as_owner+=(setpriv --reuid="$nobody" --regid="$nobody" --clear-groups)
fi

clean_up() {
  # 起動できていなければ、止めるのに失敗する。それでも、ディレクトリは消す。
  "${as_owner[@]}" pg_ctl --silent -D data -m immediate stop || true
  rm -rf "$directory"
}
trap clean_up EXIT

"${as_owner[@]}" initdb --no-sync --no-locale -A trust -U admin data >/dev/null
# ポートには同じマシンの誰でも接続できるので、スーパーユーザーでは入れないようにする。
"${as_owner[@]}" postgres --single -D data postgres >/dev/null <<'SQL'
CREATE ROLE postgres LOGIN
ALTER DATABASE postgres OWNER TO postgres
ALTER ROLE admin NOLOGIN
SQL
"${as_owner[@]}" pg_ctl --silent -D data -l log -o "-h 127.0.0.1 -p $port -k $directory" start
timeout 120 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8 \
  -cp 'target/lockcheck/java/lib/*' "$(dirname "$0")/StalledCommit.java" 127.0.0.1:$port
