//! 読者の処理と、その読者が表と問いにどう答えるか。

/// 読者が、自分のしたいことだと思うもの。
#[derive(Clone, Copy, PartialEq)]
pub enum Need {
    Stock,
    Rule,
    CreateOnce,
    Schedule,
    Queue,
    Payment,
    NoOverlap,
    LongComputation,
    Other,
}

/// 書き込み先。
#[derive(Clone, Copy, PartialEq)]
pub enum Target {
    /// 自分のデータベース
    Database,
    /// 条件つきで書けるオブジェクトストレージ
    Object,
    /// べき等キーを受け付ける API
    KeyedApi,
    /// 届いた順に値を上書きする API。正しい値は、自分の側にある
    Mirror,
    /// 何も確かめず、届くたびに実行する相手
    Unchecked,
    /// 誰がいつ作り直してもよいキャッシュ
    Cache,
}

/// 1 つの書き込み先についての、処理の性質。
#[derive(Clone, Copy)]
pub struct Work {
    pub need: Need,
    pub target: Target,
    /// 値が最新でも、古い持ち主には書かせられない
    pub writer_matters: bool,
    /// 書かない行も、判断に使う
    pub reads_other_rows: bool,
}

impl Work {
    pub const fn new(need: Need, target: Target) -> Work {
        Work { need, target, writer_matters: false, reads_other_rows: false }
    }
}

/// 表の行か問いの文に、「はい」と答えるか。
pub type Answer = fn(&Work) -> bool;

/// 「したいこと」の表の行。
pub const NEEDS: [(&str, Answer); 8] = [
    ("リクエストの中で在庫を引く", |it| it.need == Need::Stock),
    ("予約の重なりなど、複数の行の決まりを守る", |it| it.need == Need::Rule),
    ("同じ請求書を、二重に作らない", |it| it.need == Need::CreateOnce),
    ("定期実行ジョブを、予定ごとに 1 回だけ反映する", |it| {
        it.need == Need::Schedule
    }),
    ("多くの件を、何台かで手分けする", |it| it.need == Need::Queue),
    ("決済の API で、二重に課金しない", |it| it.need == Need::Payment),
    ("CronJob や ECS のタスクを重ねない", |it| it.need == Need::NoOverlap),
    ("トランザクションに収まらない長い計算を、1 台に任せる", |it| {
        it.need == Need::LongComputation
    }),
];

/// 表を使える範囲を述べる文。
pub const SCOPE: (&str, Answer) = (
    "書き込み先が自分のデータベースか、べき等キーを受け付ける API のとき",
    |it| matches!(it.target, Target::Database | Target::KeyedApi),
);

/// 問い。順序は、原稿が決める。
pub const QUESTIONS: [(&str, Answer); 6] = [
    ("同時に動いても 2 回動いても、無駄が出るだけか", |it| {
        it.target == Target::Cache
    }),
    ("値のコピーを上書きするだけで、しばらく古くてもよいか", |it| {
        matches!(it.target, Target::Mirror | Target::Cache)
    }),
    ("条件つきの書き込みも、べき等キーも使えない相手か", |it| {
        matches!(it.target, Target::Mirror | Target::Unchecked)
    }),
    ("リーダーのアドレスのように、誰が書くかに意味があるか", |it| {
        it.writer_matters
    }),
    ("書く行のほかにも、判断に使う行があるか", |it| it.reads_other_rows),
    ("どれも「いいえ」", |_| true),
];
