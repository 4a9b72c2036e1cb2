#!/usr/bin/env bash
# consul lock は、接続先のエージェントが応答しなくなると、ロックがほかへ渡っても、
# 起動したコマンドを止めない。
#
# リポジトリのルートから実行する。再現すれば 0 で終わる。
# Consul が必要である。
# 先に crates/servers/lockcheck/adapters/commands/install を実行しておく。

# common.bash は一時ディレクトリに移るので、パスはその前に求める。
PATH=$PATH:$PWD/target/lockcheck/commands/bin
source "$(dirname "$0")/common.bash"
# 続いた 4 つのポートを使う。ほかの実行と重なりにくいように、プロセス ID から選ぶ。
port=$((30000 + $$ % 500 * 4))

# エージェント $1 を、ポート $2 とその次の番号で起動する。残りの引数は、consul に渡す。
agent() {
  start "$1" consul agent -node "$1" -data-dir "$1" -bind 127.0.0.1 \
    -serf-lan-port "$2" -server-port $(($2 + 1)) -serf-wan-port -1 -dns-port -1 \
    -hcl "disable_update_check = true, addresses { http = \"unix://$1.sock\" }" "${@:3}"
  await grep -q "Synced node info" "$1.log"
}
agent server $port -server -bootstrap
agent client $((port + 2)) -join 127.0.0.1:$port
client_pid=$!

start a consul lock -http-addr unix://client.sock job ./work A
await test -e A
# 接続は切れず、応答だけがなくなる。
kill -STOP $client_pid
start b consul lock -http-addr unix://server.sock job ./work B
await test -e B

# is_working は 2 秒かかるので、A を確かめ終えたときに 60 秒になる。
sleep 58
is_working A
is_working B
echo "再現した: B が取得して 60 秒たっても、A と B のコマンドが両方とも動いている。"
