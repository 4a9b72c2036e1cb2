#!/usr/bin/env bash
# Curator の InterProcessMutex は、セッションを失ったあとでも、再入の acquire を成功させる。
# 使い捨ての ZooKeeper を起動し、ReenterAfterLoss.java を動かす。
#
# リポジトリのルートから実行する。再現すれば 0 で終わる。
# ZooKeeper、JDK、Maven が必要である。ZooKeeper の場所は、ZOOKEEPER_CLASSPATH で変えられる。
# 先に crates/servers/lockcheck/adapters/java/install を実行しておく。

# common.bash は一時ディレクトリに移るので、パスはその前に求める。
root=$PWD
here=$(realpath "$(dirname "$0")")
source "$(dirname "$0")/../../commands/repro/common.bash"
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dfile.encoding=UTF-8)
# OS が割り当てる範囲より下で、lockcheck ともほかの再現とも重ならない範囲から選ぶ。
port=$((32000 + $$ % 250))
printf '%s\n' tickTime=200 "dataDir=$directory" \
  clientPort=$port clientPortAddress=127.0.0.1 admin.enableServer=false >zoo.cfg
start zookeeper "${java[@]}" -cp "${ZOOKEEPER_CLASSPATH:-/usr/share/java/zookeeper.jar}" \
  org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg
"${java[@]}" -cp "$root/target/lockcheck/java/lib/*" "$here/ReenterAfterLoss.java" 127.0.0.1:$port
