#!/usr/bin/env bash
# etcd の concurrency.Mutex は、Lock や Unlock がエラーになってもキーを残し、ロックが空かなくなる。
# 使い捨ての etcd を Unix ドメインソケットで起動し、cancelled-lock/main.go を動かす。
#
# リポジトリのルートから実行する。再現すれば 0 で終わる。
# etcd、etcdctl、Go が必要である。
# 先に crates/servers/lockcheck/adapters/go/install を実行しておく。

# common.bash は一時ディレクトリに移るので、パスはその前に求める。
program=$PWD/target/lockcheck/go/cancelled-lock
source "$(dirname "$0")/../../commands/repro/common.bash"
start_etcd
timeout 120 "$program" unix://client:0
