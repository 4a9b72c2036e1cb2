# 用語と表記。同じものは同じ名前で呼ぶ。pattern が使わない言葉、expected が使う言葉である。
# 英語の言葉は、初めて出たところで「延長(renew)」のように添えるのはよい。用語集と参考文献では、どこに書いてもよい。
# よくある別の呼び名(保持者、リソース、シナリオ、冪等)も、「持ち主(保持者ともいう)」のように括弧の中で添えるのはよい。
version: 1
rules:
  # 用語
  - expected: リース
    patterns: [貸出, 租借]
  - expected: 持ち主
    patterns: ['/(?<!\([^()"]*)保持者/', オーナー, 所有者]
  - expected: 二重取得
    patterns: [重複取得, 重複ロック, ダブルロック, 二重ロック]
  - expected: フェンシングトークン
    patterns: [フェンス番号, フェンストークン, フェンシング番号]
  - expected: 資源
    pattern: '/(?<!\([^()"]*)リソース/'
  - expected: 受理
    patterns: [アクセプト, '/(?<![(\w/-])accept(?:ed|s)?(?![\w-])/']
  - expected: 拒否
    patterns: [リジェクト, '/(?<![(\w/-])reject(?:ed|s)?(?![\w-])/']
  - expected: 取得
    pattern: /(?<![(\w/-])acquire[ds]?(?![\w-])/
  - expected: 延長
    pattern: /(?<![(\w/-])renew(?:ed|s)?(?![\w-])/
  - expected: $1$2延長
    pattern: /(リース|期限)([のを])更新/
  - expected: 解放
    pattern: /(?<![(\w/-])released?(?![\w-])/
  - expected: 更新の消失
    patterns: [ロストアップデート, '/(?<![(\w/-])lost update(?![\w-])/']
  - expected: 筋書き
    pattern: '/(?<!\([^()"]*)シナリオ/'
  - expected: ゾンビ
    pattern: /(?<![(\w/-])zombie(?![\w-])/
  - expected: 論理時刻
    patterns: [仮想時間, 仮想時刻, 論理時間]
  - expected: べき等
    pattern: '/(?<!\([^()"]*)冪等/'
  - expected: 合意
    pattern: コンセンサス
  # 仕事で使う言葉を、和語に言い換えない。ほかの言葉の一部(顧客、網羅、関係など)は見逃す。
  - expected: クライアント
    pattern: /(?<![来乗観接旅集顧])客(?![観席室])/
  - expected: ロック
    pattern: /(?<![手施解])錠(?![前剤])/
  - expected: テスト
    pattern: /試験(?!的)/
  - expected: ネットワーク
    pattern: /(?<!\p{Script=Han})網(?![羅目膜棚戸])/
  - expected: リーダー
    pattern: まとめ役
  - expected: プライマリ
    patterns:
      - /(?<![\p{Script=Han}\p{Script=Hiragana}])主(?=[がはを])/
      - /(?<!持ち|送り|借り|貸し|の)主(?=[がはを](?:落ち|止ま|受け|切り替)|と写し|の写し)/
  - expected: 重複かレプリカ(ファイルならコピー)
    pattern: /(?<!ファイルの|コードの|答えの|問題の|作業木の|読者の|壊した)写し(?=[がはをの])/
  - expected: スレッド
    pattern: /(?<!\p{Script=Han})糸(?!口)/
  - expected: ワーカー(前に立つものはゲートウェイ)
    pattern: /(?<![関連])係(?![るりわ数争留累])/
  - expected: (通信、書き込み、応答など、そのものの名前)
    pattern: 便り

  # 飾りの言い回し
  - expected: である
    pattern: に尽きる
  - expected: (言い切る)
    patterns: [重要なのは, 鍵は]
  - expected: (句読点か括弧)
    pattern: /(?<!「)[—―]+(?!」)/

  # 表記
  - expected: サーバー
    pattern: /サーバ(?!ー)/
  - expected: ユーザー
    pattern: /ユーザ(?!ー)/

  # 第 2 版でやめた言葉と表記。
  # 意味によっては使ってよい言葉(番号、印、余裕、交代、認める、確定など)は、規則にできないので読んで直す。
  - expected: ノード、サーバー
    pattern: '/(?<![\w}`)%何数一二三四五六七八九十百千万舞土屋秒分時円] ?|^ )台(?![数帳本所風頭湾詞]|無し|なし)/'
  - expected: バージョン、ETag
    pattern: '/(?<![\p{Script=Han}\p{Script=Katakana}ー]|\w ?)版(?![元画権])/'
  - expected: リクエスト、送る
    patterns: ['/頼[むんまめ]/', '/(?<!\p{Script=Han})頼み(?!の綱)/']
  - expected: 応答、レスポンス
    pattern: 返事
  - expected: リトライ、再送
    pattern: /送り直[さしすせそ]/
  - expected: 拒否する
    pattern: /(?<!\p{Script=Han}|そう|と)断(?:[らるれ]|っ(?!てお))/
  - expected: レプリケーション
    pattern: /複製(?![さしすせ]|でき)/
  - expected: ジョブ、処理
    pattern: /(?<![手力])仕事(?![で柄])/
  - expected: 実行予定時刻(図形なら枠線)
    pattern: /(?<!\p{Script=Han}|[図線色]の|[赤青太細]い)枠(?![線組内外]|で囲|の[中内外])/
  - expected: 実行する、再現する
    pattern: 演じ
  - expected: シミュレーター
    pattern: 舞台
  - expected: 秒、時刻
    pattern: /(?<![小秒分間日%] ?)刻み(?!込)/
  - expected: 保証、制約、前提、不変条件
    pattern: 約束
  - expected: 識別子、フラグ、受信ハンドル
    pattern: /(?<!\p{Script=Han})札(?!幌)/
  - expected: マニフェスト
    pattern: 目録
  - expected: タイムアウト
    pattern: 時間切れ
  - expected: 応答しなくなる
    pattern: /(?<!(?:設計|仕様|方針)が)固ま[っらりる]/
  - expected: クライアント、待機中のクライアント
    pattern: /(?<=[いうくぐすただつぬのぶむる])者/
  - expected: ツール
    pattern: 道具
  - expected: ドキュメント
    pattern: /文書(?!化|コメント)/
  - expected: ビルドする
    pattern: /(?<=(?:本|ページ|クレート)を)組(?:[むんめま]|み(?![合込替]))/
  - expected: コピーする
    pattern: /(?<!\p{Script=Han}|書き)写(?:[さすせそ]|し(?![がはをの]))/
  # 「数十秒」「100 万回」と、慣用句(一度、二度、一通り、十分)は見逃す。
  - expected: (算用数字)
    patterns:
      - >-
        /(?<![\d}] ?|[数何幾唯同統均単択一二三四五六七八九十百千万億])(?!一(?:通り|回り|手に|段[と落]|本[化道]|枚岩|人[前称]|人ひとり|[日年]中)|[二三]人[称三]|三つ巴)[一二三四五六七八九十百千万億]+(?:[つ人台回個件行本枚秒倍通手桁票列段年日章字語巡周]|[か箇]所|時間|番目|種類|文字|ミリ|ページ|ビット|バイト|ノード|ゾーン)/
      - /(?<![\d}] ?|[数何幾一二三四五六七八九十百千万])(?:[三四五六七八九十百千]+度|(?:[一三四五六七八九]|[二三四五]十)分(?![のけか割散岐類]))/
  - expected: (末尾の「ー」を除く)
    pattern: /(?:ブラウザ|ディレクトリ|ライブラリ|メモリ|エントリ|リポジトリ|プライマリ|バイナリ)ー/
  - expected: 方
    pattern: /(?<=[いきぎしじちびみりえけげせてねべめれ見])かた(?![ちずづまむめよ]|が?な[いく])/
  - expected: ところ
    pattern: /(?<=[いうくぐじすただつなぬのぶむる])所(?![有属要定在得持与詮望見感管以作用])/
