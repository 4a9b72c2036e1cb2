# 持ち主のプロセスを、子孫ごと強制終了するコマンド。本に載せ、テストでも実行する。
# PID は、持ち主のプロセス ID である。

# 新しい子を作らせないように親を一時停止させておき、子から順に終了させる。
# ANCHOR: stop
stop_tree() {
  kill -STOP "$1" || return
  for CHILD in $(pgrep -P "$1"); do stop_tree "$CHILD"; done
  kill -KILL "$1"
}
stop_tree "$PID"
# ANCHOR_END: stop
