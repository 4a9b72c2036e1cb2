#!/usr/bin/env bash
# 3.4 の etcdctl lock は、順番を待つ間にリースが失効しても、
# 前の持ち主が解放するとコマンドを起動する。
#
# どのディレクトリからでも実行できる。再現すれば 0 で終わる。
# etcd と etcdctl を入れておく。
source "$(dirname "$0")/common.bash"
start_etcd

# 持ち主と待機中のクライアントのキーが、合わせて $1 個あること。
has_keys() { test "$(etcdctl get --prefix job/ --keys-only | grep -c .)" = "$1"; }

# A が取得し、B がその後ろで待つ。
start a etcdctl lock --ttl 60 job
a=$!
await has_keys 1
start b etcdctl lock --ttl 2 job ./work B
b=$!
await has_keys 2

# B を止めてリースを失効させ、キーが消えてから再開させる。
kill -STOP $b
await has_keys 1
kill -CONT $b

# C も待ち始めたところで、A に解放させる。
start c etcdctl lock --ttl 60 job ./work C
await has_keys 2
kill -TERM $a

await test -e B -a -e C
is_working B
is_working C
echo "再現した: A が解放すると、キーのない B と、持ち主の C が、両方ともコマンドを起動した。"
