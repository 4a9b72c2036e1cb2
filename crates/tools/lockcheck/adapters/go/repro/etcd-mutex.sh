#!/usr/bin/env bash
# 使い捨ての etcd を Unix ドメインソケットで起動し、cancelled-lock/main.go を動かす。
set -euo pipefail
program=$PWD/target/lockcheck/go/cancelled-lock
directory=$(mktemp -d)
cd "$directory"
etcd --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0 --listen-peer-urls unix://peer:0 \
  --initial-advertise-peer-urls unix://peer:0 --initial-cluster default=unix://peer:0 2>/dev/null &
trap 'kill -KILL $!; wait $! 2>/dev/null || true; rm -rf "$directory"' EXIT
timeout 120 "$program" unix://client:0
