#!/usr/bin/env bash
# etcdctl lock は、リースが失効してロックがほかへ渡っても、起動したコマンドを止めない。
#
# どのディレクトリからでも実行できる。再現すれば 0 で終わる。
# etcd と etcdctl を入れておく。
source "$(dirname "$0")/common.bash"
start_etcd

start a etcdctl lock --ttl 2 job ./work A
a=$!
await test -e A
# 延長が届かない間を作る。
kill -STOP $a
start b etcdctl lock --ttl 2 job ./work B
await test -e B
kill -CONT $a

# is_working は 2 秒かかるので、A を確かめ終えたときに 10 秒になる。
sleep 8
is_working A
is_working B
echo "再現した: A の etcdctl が再開して 10 秒たっても、A と B のコマンドが両方とも動いている。"
