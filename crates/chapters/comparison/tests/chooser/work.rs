//! 読者の処理と、その読者が表と問いにどう答えるか。

/// 読者が、自分のしたいことだと思うもの。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Need {
    Stock,
    Edit,
    /// 1 つの行を読み、その値をもとに書く
    ReadAndWrite,
    Rule,
    /// まだない行を、ほかと衝突しないときだけ作る
    CreateOnce,
    Receive,
    /// 名前の決まった回を、1 回だけ行う
    Schedule,
    Queue,
    Payment,
    NoOverlap,
    LongComputation,
    Other,
}

/// 書き込み先。
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Target {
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
pub(crate) struct Work {
    pub need: Need,
    pub target: Target,
    /// 値が最新でも、古い持ち主には書かせられない
    pub writer_matters: bool,
    /// 書かない行も、判断に使う
    pub reads_other_rows: bool,
}

impl Work {
    pub(crate) const fn new(need: Need, target: Target) -> Work {
        Work { need, target, writer_matters: false, reads_other_rows: false }
    }
}

/// 表の行か問いの文に、「はい」と答えるか。
pub(crate) type Answer = fn(&Work) -> bool;

/// 「したいこと」の表の行。
pub(crate) const NEEDS: [(&str, Answer); 15] = [
    ("条件を満たすときだけ変える", |it| it.need == Need::Stock),
    ("ほかの人の変更を上書きしない", |it| it.need == Need::Edit),
    ("同じものを 2 つ作らない", |it| it.need == Need::CreateOnce),
    ("期間を重ねない", |it| it.need == Need::CreateOnce),
    ("複数の行にまたがる決まりを守る", |it| it.need == Need::Rule),
    ("欠番のない連番を振る", |it| it.need == Need::ReadAndWrite),
    ("2 回届いても 1 回だけ処理する", |it| it.need == Need::Receive),
    ("1 台が更新し、残りは待つ", |it| it.need == Need::ReadAndWrite),
    ("1 台が作り直し、残りは古い値を使う", |it| it.target == Target::Cache),
    ("予定ごとに 1 回だけ反映する", |it| it.need == Need::Schedule),
    ("多くの件を手分けする", |it| it.need == Need::Queue),
    ("外部の API の操作を 1 回にする", |it| it.need == Need::Payment),
    ("同時に 1 つだけ動かす", |it| it.need == Need::NoOverlap),
    ("起動時に 1 台だけが行う", |it| it.need == Need::Schedule),
    ("長い処理を、対象ごとに 1 台に任せる", |it| it.need == Need::LongComputation),
];

/// 表を使える範囲を述べる文。
pub(crate) const SCOPE: (&str, Answer) =
    ("取り消せない操作を、べき等キーのない相手に送るときだけは", |it| {
        it.target != Target::Unchecked
    });

/// 問い。順序は、原稿が決める。
pub(crate) const QUESTIONS: [(&str, Answer); 6] = [
    ("同時に動いても 2 回動いても、無駄が出るだけか", |it| {
        it.target == Target::Cache
    }),
    ("値のコピーを上書きするだけで、しばらく古くてもよいか", |it| {
        matches!(it.target, Target::Mirror | Target::Cache)
    }),
    ("条件つきの書き込みも、べき等キーも使えない相手か", |it| {
        matches!(it.target, Target::Mirror | Target::Unchecked)
    }),
    ("リーダーのアドレスのように、いまの担当だけが書いてよい値か", |it| it.writer_matters),
    ("書く行のほかにも、判断に使う行があるか", |it| it.reads_other_rows),
    ("どれも「いいえ」", |_| true),
];
