#!/usr/bin/env bash
# 使い捨ての ZooKeeper を起動し、ReenterAfterLoss.java を動かす。
set -euo pipefail
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8)
# OS が割り当てる範囲より下から選ぶ。
port=$((20000 + RANDOM % 10000))
directory=$(mktemp -d)
printf '%s\n' tickTime=200 "dataDir=$directory" clientPort=$port clientPortAddress=127.0.0.1 admin.enableServer=false >"$directory/zoo.cfg"
"${java[@]}" -cp "${ZOOKEEPER_CLASSPATH:-/usr/share/java/zookeeper.jar}" org.apache.zookeeper.server.ZooKeeperServerMain "$directory/zoo.cfg" &>/dev/null &
trap 'kill -KILL $!; wait $! 2>/dev/null || true; rm -rf "$directory"' EXIT
"${java[@]}" -cp 'target/lockcheck/java/lib/*' "$(dirname "$0")/ReenterAfterLoss.java" 127.0.0.1:$port
