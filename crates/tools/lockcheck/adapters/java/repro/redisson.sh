#!/usr/bin/env bash
# 使い捨ての Redis を起動し、InterruptedAcquire.java を動かす。
set -euo pipefail
# OS が割り当てる範囲より下から選ぶ。
port=$((20000 + RANDOM % 10000))
redis-server --port $port --bind 127.0.0.1 --save '' >/dev/null &
trap 'kill -KILL $!; wait $! 2>/dev/null || true' EXIT
until redis-cli -p $port INFO server 2>/dev/null | grep "^process_id:$!\b" >/dev/null; do
  kill -0 $!
  sleep 0.1
done
timeout 120 java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8 \
  -cp 'target/lockcheck/java/lib/*' "$(dirname "$0")/InterruptedAcquire.java" $port
