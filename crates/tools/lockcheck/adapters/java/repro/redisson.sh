#!/usr/bin/env bash
# 使い捨ての Redis を起動し、InterruptedAcquire.java を動かす。
root=$PWD
here=$(realpath "$(dirname "$0")")
source "$(dirname "$0")/../../commands/repro/common.bash"
# OS が割り当てる範囲より下から選ぶ。
port=$((20000 + RANDOM % 10000))
start redis redis-server --port $port --bind 127.0.0.1
await grep 'Ready to accept' redis.log
timeout 120 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8 \
  -cp "$root/target/lockcheck/java/lib/*" "$here/InterruptedAcquire.java" $port
