// 検索のテストとベンチマークが入力する言葉。

/**
 * 打つ言葉と、当たるべきものを別に書いた正規表現。正規表現がいくつもあれば、すべてが当たること。
 * 和字の隣の空白は、比べる前に除いてある。
 */
export const FOUND = [
  ["トークン", /トークン/g],
  ["フェンシング", /フェンシング/g],
  ["フェンシングトークン", /フェンシングトークン/g],
  ["二重取得", /二重取得/g],
  ["リース", /リース/g],
  ["失効", /失効/g],
  ["持ち主", /持ち主/g],
  ["単一障害点", /単一障害点/g],
  ["サーバ", /サーバ/g],
  ["サーバー", /サーバー|サーバ(?![ァ-ヺー])/g],
  ["ｻｰﾊﾞｰ", /サーバー|サーバ(?![ァ-ヺー])/g],
  ["ﾌｪﾝｼﾝｸﾞﾄｰｸﾝ", /フェンシングトークン/g],
  ["ライブラリ", /ライブラリ/g],
  ["ライブラリー", /ライブラリー|ライブラリ(?![ァ-ヺー])/g],
  ["ＲＥＤＩＳ", /(?<![A-Za-z0-9])redis/gi],
  ["redis", /(?<![A-Za-z0-9])redis/gi],
  ["ZooKeeper", /(?<![A-Za-z0-9])zookeeper/gi],
  ["create_revision", /(?<![A-Za-z0-9])create_?revision/gi],
  ["createRevision", /(?<![A-Za-z0-9])create_?revision/gi],
  ["トークン createRevision", /トークン/g, /(?<![A-Za-z0-9])create_?revision/gi],
  ["「トークンmax」", /トークンmax/gi],
  ["Aが止まった", /Aが止まった/gi],
  ["トークンは2", /トークンは2/g],
  ["insta::assert_snapshot", /(?<![A-Za-z0-9])insta/gi, /(?<![A-Za-z0-9])assert_?snapshot/gi],
  ['"lock"', /(?<![A-Za-z0-9])(?:[Ll]ock|LOCK)|(?<=[a-z0-9])Lock/g],
  ["Reply", /(?<![A-Za-z0-9])Reply/gi],
  ["(&mut", /\(&mut/g],
  ["cargo run -- exercise", /cargo/i, /run/i, /--/, /exercise/i],
  ["リース 更新の消失", /リース/g, /更新の消失/g],
  ["Kleppmann 2016", /Kleppmann/gi, /2016/g],
  ["1 < 2", /(?<!\d)1/, /</, /(?<!\d)2/],
  ["図 4-1", /図/, /(?<!\d)4-1/],
];

/** 本のどこにもないもの。図の絵の中や、埋め込んだ値の中にだけある言葉を含む。 */
export const ABSENT = [
  "ブロックチェーン",
  "量子暗号",
  "ｽﾏｰﾄｺﾝﾄﾗｸﾄ",
  "viewBox",
  "data-slot",
  "xyzzy",
  "「トークソ」",
  ".+?",
  "「リースフェンシング」",
  "「oken」",
];

/** 本にはない書き方と、直したあとの言葉。 */
export const MENDED = {
  トークソ: "トークン",
  フェンシグ: "フェンシング",
  フェシンング: "フェンシング",
  zookeper: "ZooKeeper",
  りーす: "リース",
  "zoo-keeper": "ZooKeeper",
  更新消失: "更新の消失",
  引継ぎ時間: "引き継ぎ時間",
  リースフェンシング: "リース フェンシング",
  失効延長: "失効 延長",
};

/**
 * 読者の問いと、初めの 3 つに入るべきページの名前の先頭。
 * 空なら、どの言葉も本にないので、何も出さない。
 */
export const QUESTIONS = {
  ロックを取ったプロセスが死んだら: "lease.html",
  TTLは何秒にすればいい: "lease-length",
  "Raft のリーダー選挙のしくみ": "consensus",
  "Svelte プロップス": "",
  機械学習: "",
  確定申告: "",
};

/** 障害に出会った人の打つ文と、初めの 3 つに入るべき「障害のとき」のカードの id。 */
export const REPORTS = {
  "Pod が再起動してから Liquibase の Waiting for changelog lock で止まってアプリが立ち上がらない":
    "stuck",
  "TypeORM で pg_advisory_unlock を呼んでいるのにロックが外れないことがある": "stuck",
  "lock is not released when the request context is cancelled": "stuck",
  "Redisson 残る": "stuck",
  "ロック タイムアウト": "busy",
  "注文のロック中に届いた webhook のイベントが捨てられる": "busy",
  "アクセスが増えると API が全部固まって 502、Postgres を見ると idle in transaction だらけ":
    "deadlock",
  "Airflow のスケジューラが DeadlockDetected で何度も落ちる": "deadlock",
  "Redis が落ちてロックが取れない": "unavailable",
  "CROSSSLOT Keys in request": "unavailable",
  "GET_LOCK が長いバッチの途中で勝手に外れる": "lost",
  "celery beat が LockError: Cannot release an unlocked lock を出して落ちる": "lost",
  "Vault の active ノードがぐるぐる切り替わり続ける": "lost",
  "Symfony Lock の acquire() が両方のプロセスで true になる": "unguarded",
  "Laravel onOneServer 二重実行": "unguarded",
  "@Transactional のメソッドの中で Redisson のロックを取っているのに在庫がマイナスになる":
    "stale-read",
  "with_advisory_lock で囲んでいるのに RecordNotUnique が出る": "stale-read",
  二重請求: "repeated",
  "Oban の cron が毎回2件ずつ登録される": "repeated",
};

/** 症状の名前だけの問いと、初めに出るべき節。 */
export const SYMPTOMS = {
  二重実行: "incident_cards.html#repeated",
  多重起動: "incident_cards.html#repeated",
  重複実行: "incident_cards.html#repeated",
  "ジョブ 二重実行": "incident_cards.html#repeated",
  "タイムアウト 二重購入": "incident_cards.html#repeated",
  可視性タイムアウト: "incident_cards.html#lost",
  "SQS 可視性タイムアウト": "incident_cards.html#lost",
  "ZooKeeper セッションタイムアウト": "incident_cards.html#lost",
  "ロック 取得 タイムアウト": "incident_cards.html#busy",
  多重起動防止が効かない: "incident_cards.html#repeated",
  連打: "recipes_payment.html#inbox",
  ダブルクリック: "recipes_payment.html#inbox",
  二重クリック: "recipes_payment.html#inbox",
  二重サブミット: "recipes_payment.html#inbox",
};

/**
 * カードの言い方を語の一部に含む問いと、初めに出るべきカード。
 * 空なら、どのカードも初めには出さない。
 */
export const LOOKALIKES = {
  "Laravel ShouldBeUnique ロック 残る": "stuck",
  "error retrieving resource lock: client rate limiter Wait returned an error": "lost",
  DuplicateKeyException: "stale-read",
  laravel_unique_job: "",
  max_retry_count_exceeded: "",
  exchange: "",
  選挙タイムアウト: "",
  タイムアウトの決め方: "",
  相互排他: "",
  競合状態: "",
  ライブマイグレーション: "",
  時刻のずれ: "",
  オフセットコミット: "",
  読む順番: "",
};

/** 防ぎ方を尋ねる問い。障害のカードではなく、レシピが初めに出る。 */
export const PREVENTIONS = [
  "cron 多重起動 防止",
  "多重起動防止",
  "バッチ 二重実行 防止",
  "cronの重複実行を防ぐ",
  "二重請求 防止",
];

/** 言葉の一部だけが本にある、よその話。 */
export const UNRELATED = [
  "laravel_unique_job",
  "RabbitMQ exchange の作り方",
  "nginx 502 bad gateway upstream prematurely closed",
  "Docker イメージのサイズを小さくしたい",
];
