# コマンドの解釈を、書けない出力先や打ち間違いで試す。
# run が読み込む。abuse の引数は、run の先頭に書いてある。
# shellcheck disable=SC2016 # 筋書きの中の変数は、動かすときに読む。

abuse "説明の行き先がいっぱい" 1 "出力を終わりまで書けなかった。" "" 'tool --help >/dev/full'
abuse "ないコマンド" 2 "使い方は cargo run -- --help で見られる。" "" "tool bild"
abuse "文字でないコマンド" 2 "というコマンドはない。" "" "tool \$'\\xff'"
abuse "文字でない引数" 2 "コマンドを読めない。" "" "tool exercise \$'\\xff'"
abuse "EPUB のツールをビルドできない" 1 "誤り: publish をビルドできない。" "" "tool epub"
abuse "EPUB のツールをビルドする cargo がない" 1 "cargo が使えるかを確かめる" "" \
  'CARGO=/nonexistent "$programs/workbook" epub'
