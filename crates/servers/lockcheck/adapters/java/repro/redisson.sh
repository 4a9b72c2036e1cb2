#!/usr/bin/env bash
# Redisson の tryLock に割り込むと、例外になるのに取得は続き、キーが延長され続ける。
# 使い捨ての Redis を起動し、InterruptedAcquire.java を動かす。
#
# リポジトリのルートから実行する。再現すれば 0 で終わる。
# Redis、JDK、Maven が必要である。
# 先に crates/servers/lockcheck/adapters/java/install を実行しておく。

# common.bash は一時ディレクトリに移るので、パスはその前に求める。
root=$PWD
here=$(realpath "$(dirname "$0")")
source "$(dirname "$0")/../../commands/repro/common.bash"
# OS が割り当てる範囲より下で、lockcheck ともほかの再現とも重ならない範囲から選ぶ。
port=$((32250 + $$ % 250))
start redis redis-server --port $port --bind 127.0.0.1
await grep 'Ready to accept' redis.log
timeout 120 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8 \
  -cp "$root/target/lockcheck/java/lib/*" "$here/InterruptedAcquire.java" $port
