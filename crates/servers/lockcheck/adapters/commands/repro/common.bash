# 再現のスクリプトが読み込む。一時ディレクトリに移り、終わるときに、バックグラウンドのジョブごと片づける。
set -euo pipefail
directory=$(mktemp -d)
cd "$directory"

# ジョブを $1 という名前で起動し、出力を $1.log に残す。
start() {
  local name=$1
  shift
  "$@" >"$name.log" 2>&1 &
  started+=($!)
}

# コマンドが成功するまで、最長で 90 秒待つ。
await() {
  local deadline=$((SECONDS + 90))
  until "$@" >/dev/null 2>&1; do
    if test $SECONDS -ge $deadline; then
      echo "再現しない: $* が成功しない" >&2
      exit 1
    fi
    sleep 0.1
  done
}

# ロックの中で動かす処理。名前のファイルに 0.1 秒ごとに 1 行を足し、ディレクトリがなくなれば終わる。
# shellcheck disable=SC2016 # $1 は、work の引数である。
printf '#!/bin/sh\nwhile echo >>"$1"; do sleep 0.1; done\n' >work
chmod +x work

# 処理 $1 が、1 秒後にも動いていること。
is_working() {
  sleep 1
  rm "$1"
  sleep 1
  await test -e "$1"
}

start_etcd() {
  export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=unix://client:0
  start etcd etcd --listen-client-urls $ETCDCTL_ENDPOINTS --advertise-client-urls $ETCDCTL_ENDPOINTS \
    --listen-peer-urls unix://peer:0
  await etcdctl endpoint health
}

clean_up() {
  # 終わらせたジョブの知らせは、見せない。
  exec 2>/dev/null
  kill -KILL "${started[@]}" || true
  wait
  # 消している間にも work がファイルを作ることがあるので、失敗したらもう一度消す。
  rm -rf "$directory" || rm -rf "$directory"
}

started=()
trap clean_up EXIT
