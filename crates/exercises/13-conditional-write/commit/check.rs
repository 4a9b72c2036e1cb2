//! 初めの 4 回の操作に、応答の消失、リクエストの遅延、別のサーバーの割り込みをすべての順で起こす。

use crate::Verdict;
use crate::judge::{Case, case, sequences};

/// 1 日の売上を集計したファイル。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct File {
    /// ファイルの番号。どのファイルとも違う
    pub id: u64,
    /// どの日の集計か
    pub day: u64,
}

/// マニフェスト。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Manifest {
    /// ファイルを載せるたびに進む番号
    pub version: u64,
    /// 載っているファイル
    pub files: Vec<File>,
}

/// 載せるリクエストの応答。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// 載せた
    Committed,
    /// バージョンが違うので、何も変えなかった
    Changed,
    /// 応答がない。もう載ったか、これから載るか、載らないかは分からない
    Unknown,
}

/// 結末。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// 自分のファイルが載った
    Published,
    /// その日には、別のファイルが載っている
    Superseded,
}

/// 操作が多すぎて、打ち切られたこと。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooManyCalls;

/// 1 回の操作に起きること。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    Nothing,
    ReplyLost,
    RequestLost,
    /// リクエストが、次の操作のあとで届く
    Late,
    /// 操作の直前に、別のサーバーがこの日のファイルを載せる
    Rival(u64),
}

/// 答えに載せさせるファイル。
const MINE: File = File { id: 4, day: 7 };
/// 故障が尽きてから、できる操作の数。
const CALLS: usize = 10;

/// マニフェストとファイルのあるストレージ。操作と操作の間には、別のサーバーが書くことがある。
#[derive(Debug)]
pub struct Store {
    manifest: Manifest,
    /// 答えが消したファイルの番号
    deleted: Vec<u64>,
    /// これからの操作に、順に起きること。尽きたら打ち切る
    faults: std::vec::IntoIter<Fault>,
    /// 遅れている `commit` の引数
    late: Option<(u64, File)>,
    /// 不合格のときに示す、ここまでの経過
    case: Case,
}

impl Store {
    /// マニフェストを読む。
    pub fn load(&mut self) -> Result<Manifest, TooManyCalls> {
        self.begin()?;
        let manifest = self.manifest.clone();
        self.case.note(format!("load → バージョン {}", manifest.version));
        self.land();
        Ok(manifest)
    }

    /// マニフェストのバージョンが `version` のままなら、`file` を載せ、バージョンを進める。
    pub fn commit(&mut self, version: u64, file: File) -> Result<Reply, TooManyCalls> {
        let fault = self.begin()?;
        let is_added = match fault {
            Fault::RequestLost | Fault::Late => false,
            _ => self.add(version, file),
        };
        // `truth` は、答えには見えない、応答がない理由である。
        let (reply, truth) = match fault {
            Fault::RequestLost => (Reply::Unknown, "(リクエストが失われた)"),
            Fault::Late => (Reply::Unknown, "(リクエストが遅れている)"),
            Fault::ReplyLost if is_added => (Reply::Unknown, "(載ったが、応答が失われた)"),
            Fault::ReplyLost => (Reply::Unknown, "(載らず、応答も失われた)"),
            _ if is_added => (Reply::Committed, ""),
            _ => (Reply::Changed, ""),
        };
        self.case.note(format!("commit({version}, ファイル {}) → {reply:?}{truth}", file.id));

        // 前の操作で遅れたものを先に届ける。このリクエストが届くのは、次の操作のあとである。
        self.land();
        if fault == Fault::Late {
            self.late = Some((version, file));
        }
        Ok(reply)
    }

    /// ファイル `id` を消す。マニフェストは変わらない。
    pub fn delete(&mut self, id: u64) -> Result<(), TooManyCalls> {
        self.begin()?;
        self.deleted.push(id);
        self.case.note(format!("delete({id})"));
        self.land();
        Ok(())
    }

    /// 操作を 1 つ数え、そこで起きることを返す。
    fn begin(&mut self) -> Result<Fault, TooManyCalls> {
        let fault = self.faults.next().ok_or(TooManyCalls)?;
        // 別のサーバーは正しく動くので、すでに載っている日のファイルは載せない。
        if let Fault::Rival(day) = fault
            && self.manifest.files.iter().all(|file| file.day != day)
        {
            // 番号は、ほかのファイルと重ならないように 100 から振る。
            let rival = File { id: 100 + day, day };
            self.add(self.manifest.version, rival);
            self.case.note(format!("別のサーバーが {rival:?} を載せる"));
        }
        Ok(fault)
    }

    /// 遅れていたリクエストがあれば、届ける。
    fn land(&mut self) {
        let Some((version, file)) = self.late.take() else { return };
        let result = if self.add(version, file) { "載る" } else { "拒否される" };
        self.case.note(format!("遅れていたリクエストが届き、{result}"));
    }

    /// バージョンが `version` のままなら `file` を載せ、載せたかを返す。
    fn add(&mut self, version: u64, file: File) -> bool {
        let is_current = version == self.manifest.version;
        if is_current {
            self.manifest.version += 1;
            self.manifest.files.push(file);
        }
        is_current
    }
}

/// 読者が書く関数 `publish` の型。
type Answer = fn(File, &mut Store) -> Result<Outcome, TooManyCalls>;

// 不合格の文。誤った答えを本番で使うと起きることを述べる。
const DANGLING: &str = "マニフェストに載ったファイルを消すので、朝の集計が途中で止まる。";
const TWICE: &str = "同じ日のファイルが 2 回載るので、売上が倍に数えられる。";
const ENDLESS: &str = "リトライが終わらず、夜間バッチが 1 つのファイルで止まったまま朝になる。";
const MISSING: &str = "その日のファイルが載らないので、売上が 1 日分足りなくなる。";
const MISTAKEN: &str =
    "どのファイルが載ったかを取り違えるので、障害の調査で別のサーバーを追うことになる。";
const ORPHAN: &str = "どこからも参照されないファイルが毎日たまり、ストレージの料金が膨らむ。";

/// 答えを確かめる。
pub fn check(publish: Answer) -> Verdict {
    use Fault::*;
    // 別のサーバーは、`MINE` と同じ 7 日か、その翌日のファイルを載せる。
    let mut all = sequences(&[Nothing, ReplyLost, RequestLost, Late, Rival(7), Rival(8)], 4);
    // 決まった回数であきらめる答えを落とすために、消失が長く続く列も試す。
    all.push(vec![RequestLost; 40]);

    // 初めのマニフェストは、空、別の日だけ、自分が載せたあと、先を越されたあとの 4 通りである。
    let other = File { id: 9, day: 6 };
    let rival = File { id: 5, day: 7 };
    for files in [vec![], vec![other], vec![MINE, other], vec![other, rival]] {
        for faults in &all {
            play(publish, Manifest { version: 1, files: files.clone() }, faults)?;
        }
    }
    Ok(())
}

/// `manifest` から始めて `faults` を順に起こし、最後のマニフェストと答えを照らし合わせる。
fn play(publish: Answer, manifest: Manifest, faults: &[Fault]) -> Verdict {
    let file = MINE;
    let case = case!(file, manifest);
    // 故障のあとには、何も起きない操作を `CALLS` 回だけ許す。
    let faults = [faults, &[Fault::Nothing; CALLS]].concat().into_iter();
    let mut store = Store { manifest, deleted: Vec::new(), faults, late: None, case: case.clone() };
    let outcome = case.run(|| publish(file, &mut store))?;
    store.case.note(format!("あなたの答え: {outcome:?}"));
    // 答えが終わったあとにも、遅れていたリクエストは届く。
    store.land();

    // その日のファイルがちょうど 1 つ載り、答えの結末と、消したファイルがそれに合うかを見る。
    let Store { manifest: Manifest { files, .. }, deleted, case, .. } = store;
    let listed: Vec<&File> = files.iter().filter(|it| it.day == file.day).collect();
    match (&listed[..], outcome) {
        _ if files.iter().any(|it| deleted.contains(&it.id)) => case.fail(DANGLING),
        ([_, _, ..], _) => case.fail(TWICE),
        (_, Err(TooManyCalls)) => case.fail(ENDLESS),
        ([], _) => case.fail(MISSING),
        // `Published` と答えたかどうかが、自分のファイルが載ったかどうかと食い違う。
        ([only], Ok(told)) if (**only == file) != (told == Outcome::Published) => {
            case.fail(MISTAKEN)
        }
        // 先を越されたのに、自分のファイルを消していない。
        (_, Ok(Outcome::Superseded)) if !deleted.contains(&file.id) => case.fail(ORPHAN),
        _ => Ok(()),
    }
}
