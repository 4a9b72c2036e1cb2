# 本のビルド(build)と配信(serve)を、壊れた原稿、不正なアドレス、途中での変更で試す。
# run が読み込む。abuse の引数は、run の先頭に書いてある。
# shellcheck disable=SC2016,SC2154 # 変数は、動かすときに読む。programs は、run が決める。

# 2 ページだけの、見た目に凝らない本にする。ビルドするのが速い。
# book.toml からは、追加の CSS とスクリプト(additional-*)の行を除く。
small='rm -r book theme && sed -i "/^additional/d" book.toml && mkdir book &&
  printf "# 目次\n\n- [甲](a.md)\n- [乙](b.md)\n" >book/SUMMARY.md &&
  printf "# 甲\n\n前の本。\n" >book/a.md && printf "# 乙\n" >book/b.md'
# 一度ビルドしておく。
built="$small && tool build >/dev/null"

# 前の本が残っていれば、そう言う。
kept() {
  grep -qs "前の本" target/book/a.html && echo "前の本は残っている。"
}

# ビルドし、前の本がそのまま残っているかを言う。
rebuild() {
  local code=0
  "$programs/workbook" build || code=$?
  kept
  return "$code"
}

# rebuild と同じだが、前の本が残っていなければ、どの場合も期待しない終了コード 9 を返す。
# 「出るはずの文」は 1 つしか書けないので、それでエラーの文を確かめる場合に使う。
rebuild_strictly() {
  local output code=0
  output=$(rebuild 2>&1) || code=$?
  echo "$output"
  [[ $output == *残っている* ]] || return 9
  return "$code"
}

# 配り始め、読めるようになるまで待つ。
# プロセス ID を server に、ポートを port に残す。サーバーの出力は、記述子 3 から読める。
begin() {
  coproc BOOK { exec "$programs/workbook" serve --port 0 2>&1; }
  server=$BOOK_PID
  # coproc の記述子はサーバーが終わると閉じられるので、finish で読めるようにコピーしておく。
  exec 3<&"${BOOK[0]}"

  # サーバーは、読めるようになるとアドレスを表示する。
  local line
  while read -r line <&3; do
    echo "$line"
    if [[ $line =~ ^http://127.0.0.1:([0-9]+)/ ]]; then
      port=${BASH_REMATCH[1]}
      return
    fi
  done
  return 1
}

# アドレスを正規化せずにそのまま送り、応答を見せる。
# run は制御文字の出力を誤りとみなすので、HTTP の改行の CR などは除く。
get() {
  exec 4<>"/dev/tcp/127.0.0.1/$port"
  # 組み込みの printf は 1 行ずつ送るので、サーバーが 1 行目で切ると、シェルごと SIGPIPE で終わる。
  env printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$1" >&4
  tr -d '\0\r' <&4
}

# アドレス $1 のページに、言葉 $2 が出るまで待つ。出なければ、run がタイムアウトさせる。
await() {
  until get "$1" | grep -qF -- "$2"; do sleep 0.1; done
  echo "$1 に「$2」が出た。"
}

# サーバーを終わらせて、残りの出力を見せる。それより前に終わっていたら、失敗する。
finish() {
  kill -TERM "$server"
  cat <&3
  wait "$server"
  # 143 は、SIGTERM(15)で終わったことを表す。
  test $? = 143
}
# 場合は別の bash で動くので、関数を引き継ぐ。
export -f kept rebuild rebuild_strictly begin get await finish

# 置き場所は丸ごと消されるので、book.toml がどこを指しても従わない。
for place in . book crates; do
  abuse "置き場所が「$place」" 0 "前の本は残っている。" \
    "$small && sed -i 's|^build-dir.*|build-dir = \"$place\"|' book.toml" rebuild
done

# 閉じ忘れ: 出るはずの文と、原稿。どれも、行を指して拒否し、前の本を残す。
while IFS='|' read -r told text; do
  abuse "閉じ忘れ $text" 1 "book/a.md: $told" \
    "$built && printf '$text' >book/a.md" rebuild_strictly
done <<'OPEN'
3 行目の ``` が閉じていない。|# 甲\n\n```rust\nf();\n\n## 次\n
1 行目の ~~~ が閉じていない。|~~~\nf();\n\n## 次\n
1 行目の ``` が閉じないうちに、次の ```text がある。|```rust\nf();\n\n## 次\n\n```text\n中\n```\n
1 行目の <!-- が閉じていない。|<!-- 注\n\n## 次\n
2 行目の {{#include ../README.md が閉じていない。|```text\n{{#include ../README.md\n```\n
1 行目の {{#timeline a が閉じていない。|{{#timeline a\n
1 行目の ` が閉じていない。|一 `二\n
OPEN

# HTML の要素の閉じ忘れは、mdBook の警告で分かる。
for tag in '<details>' '<div>' '<script>' '</div>'; do
  abuse "閉じ忘れ $tag" 1 "\`$tag\` found in \`a.md\`" \
    "$built && printf '$tag\n\n## 次\n' >book/a.md" rebuild_strictly
done

# 壊れた本: 出るはずの文と、壊し方。前の本は残る。
while IFS='|' read -r told harm; do
  abuse "壊れた本: $harm" 1 "$told" "$built && $harm" rebuild_strictly
done <<'HARM'
book.toml を読めない。|echo "[book" >book.toml
book.toml を読めない。|printf "\377" >book.toml
に誤りがある。|sed -i s/smart-punctuation/curly-quotes/ book.toml
SUMMARY.md|rm book/SUMMARY.md
b.md|rm book/b.md
b.md|rm book/b.md && ln -s nowhere book/b.md
b.md|printf "\377" >book/b.md
b.md|rm book/b.md && mkdir book/b.md
SUMMARY.md|rm -r book
no.rs|echo "{{#include no.rs}}" >book/b.md
b.md|echo "{{#ref no::story}}" >book/b.md
リンク「no.html」が切れている。|echo "[x](no.md)" >book/b.md
HARM

# ビルドの途中の障害。ulimit -f 8 は、書けるファイルを 8 KiB までにする。
# SIGXFSZ を無視すると、上限を超えた書き込みは、プロセスを終わらせずにエラーを返す。
abuse "書ける大きさに限りがある" 1 "前の本は残っている。" "$built && echo 次の本 >book/a.md" \
  'trap "" XFSZ; ulimit -f 8; rebuild'
abuse "ビルドした本を、途中で読むのをやめる" 0 "" "$small" 'tool build | true'
abuse "ビルドの出力の行き先がいっぱい" 1 "出力を終わりまで書けなかった。" "$small" \
  'tool build >/dev/full'
abuse "4 つ同時にビルドする" 0 "前の本は残っている。" "$built" \
  'for one in 1 2 3 4; do
     tool build &
     builds+=($!)
   done
   for build in "${builds[@]}"; do wait "$build" || exit; done
   kept'

# 本の入れ替えはアトミックではないので、殺した直後の本ではなく、ビルドし直せることを確かめる。
abuse "ビルドしている途中で殺す" 0 "前の本は残っている。" "$built" \
  '"$programs/workbook" build &
   sleep 0.3
   kill -KILL $!
   wait $!
   rebuild'

# 配り始められない。1 つ目は、begin のサーバーと同じポートを指定する。
abuse "ポートがふさがっている" 1 "はほかのプログラムが使っている。" "$small" \
  'begin
   tool serve --port "$port"
   code=$?
   finish
   exit $code'
abuse "番号でないポート" 2 "は指定できない。" "" 'tool serve --port 99999'

# アドレス: 応答のステータスコードと、アドレス。
# printf は、ファイル名の上限を超える 300 文字と、URI の上限を超える 70,000 文字の a を作る。
while IFS='|' read -r status address; do
  abuse "アドレス ${address:0:30}" 0 "HTTP/1.1 $status" "$small" "begin; get '$address'; finish"
done <<ADDRESSES
200|/a.html
404|/no.html
404|/$(printf 'a%.0s' {1..300})
404|/%00
404|/%ff
404|/%
404|/../../../../etc/passwd
404|/..%2f..%2fbook.toml
404|/css/
400|/ い
414|/$(printf 'a%.0s' {1..70000})
ADDRESSES

# 何も送らない接続を 50 本開いたままでも、次のリクエストに答える。
abuse "黙ったままの相手がいる" 0 "前の本" "$small" \
  'begin
   for one in {1..50}; do exec {quiet}<>"/dev/tcp/127.0.0.1/$port"; done
   get /a.html
   finish'

# 配り始める。run に原稿を失ったとみなされないように、book と book.toml は退避しておく。
begin_with_backup() {
  begin
  cp -a book book.toml "$TMPDIR"
}

# サーバーを終わらせ、退避したものを戻す。finish の終了コードを返す。
finish_and_restore() {
  finish
  local code=$?
  rm -r book
  mv "$TMPDIR"/* .
  return "$code"
}
export -f begin_with_backup finish_and_restore

# 配っている間に変わる: 説明、出るはずの文、すること。
# 「すること」の sleep 1 は、壊れた状態にサーバーが気づくのを待つ。
follow() {
  abuse "$1" 0 "$2" "$small" "begin_with_backup; $3; finish_and_restore"
}
follow "原稿のディレクトリが消えて戻る" "「戻った」が出た。" \
  'mv book away
   sleep 1
   mv away book
   echo 戻った >book/a.md
   await /a.html 戻った'
follow "ビルドした本が消える" "「次の本」が出た。" \
  'rm -r target
   await /a.html ビルドした本がない
   echo 次の本 >book/a.md
   await /a.html 次の本'
follow "book.toml が壊れて直る" "「新しい題」が出た。" \
  'cp book.toml away
   echo "[book" >book.toml
   sleep 1
   sed "s|^title.*|title = \"新しい題\"|" away >book.toml
   rm away
   await /a.html 新しい題'
# ビルドが失敗すると await に進まないので、「出るはずの文」が出ない。
follow "配りながら、別にビルドする" "「前の本」が出た。" \
  'tool build &&
   tool build &&
   await /a.html 前の本'
