# 筋書きを見せるコマンド(show)とコマンドの解釈を、書けない出力先や打ち間違いで試す。
# run が読み込む。abuse の引数は、run の先頭に書いてある。
# shellcheck disable=SC2016 # 筋書きの中の変数は、動かすときに読む。

abuse "show の行き先がいっぱい" 1 "出力を終わりまで書けなかった。" "" \
  '"$programs/runner" show >/dev/full'
abuse "1 つの筋書きの行き先がいっぱい" 1 "出力を終わりまで書けなかった。" "" \
  '"$programs/runner" show fencing::gc_pause >/dev/full'
abuse "説明の行き先がいっぱい" 1 "出力を終わりまで書けなかった。" "" 'tool --help >/dev/full'
abuse "show を途中で読むのをやめる" 0 "fencing::gc_pause" "" \
  '"$programs/runner" show | grep -m1 fencing::gc_pause'
abuse "本のないディレクトリで見せる" 0 "fencing::gc_pause" "" 'cd / && "$programs/runner" show'
abuse "見せるツールをビルドできない" 1 "誤り: runner をビルドできない。" "" "tool show"
abuse "見せるツールをビルドする cargo がない" 1 "cargo が使えるかを確かめる" "" \
  'CARGO=/nonexistent "$programs/workbook" show'

# 打ち間違い: 終了コード、出るはずの文、引数。
while IFS='|' read -r code told arguments; do
  abuse "show $arguments" "$code" "$told" "" "\"\$programs/runner\" show $arguments"
done <<'TYPED'
1|近い名前は fencing::gc_pause|fencing::gc_pouse
1|という|''
1|\u{1b}[2J|$'\e[2J'
2|コマンドを読めない。|$'\xff'
TYPED
abuse "ないコマンド" 2 "使い方は cargo run -- --help で見られる。" "" "tool bild"
abuse "文字でないコマンド" 2 "というコマンドはない。" "" "tool \$'\\xff'"
