//! 実在のライブラリの成績表の一覧。アダプターは `crates/servers/lockcheck/adapters` にある。

use chart::{Cell, Status};
use pinning::{ChapterError, RunCell, RunTable};
use report_card::Guarantee::{self, *};
use report_card::{Card, Mark, Subject};

use crate::Recorded;
use crate::recorded::recorded;

/// 成績表を載せるライブラリかコマンド。
#[derive(Clone, Copy, Debug)]
pub struct Library {
    /// 成績表
    pub recorded: Recorded,
    /// 破れた保証のうち、ライブラリのドキュメントにはないもの
    pub unpromised: &'static [Guarantee],
}

/// [`LIBRARIES`] を、1 行に 1 つずつ書くための関数。
const fn library(recorded: Recorded, unpromised: &'static [Guarantee]) -> Library {
    Library { recorded, unpromised }
}

/// ページに並べる順。
pub const LIBRARIES: &[Library] = &[
    library(recorded!("redis-py", "redis-py"), &[]),
    library(recorded!("python-redis-lock", "python-redis-lock"), &[Recovery]),
    library(recorded!("kazoo", "kazoo"), &[Recovery]),
    library(recorded!("redlock", "node-redlock"), &[Notice]),
    library(recorded!("redis-semaphore", "redis-semaphore"), &[Notice]),
    library(recorded!("proper-lockfile", "proper-lockfile"), &[Term, Recovery]),
    library(recorded!("redisson", "Redisson RLock"), &[Recovery]),
    library(recorded!("redisson-fenced", "Redisson RFencedLock"), &[]),
    library(recorded!("curator", "Curator"), &[]),
    library(recorded!("shedlock", "ShedLock"), &[]),
    library(recorded!("redsync", "redsync"), &[]),
    library(recorded!("etcd-mutex", "etcd Mutex"), &[Notice, Recovery]),
    library(recorded!("rslock", "rslock"), &[Term]),
    library(recorded!("etcdctl-lock", "etcdctl lock"), &[Notice]),
    library(recorded!("consul-lock", "consul lock"), &[]),
    library(recorded!("flock", "flock"), &[]),
];

/// 一覧の列と、そこにまとめる保証。
const COLUMNS: [(&str, &[Guarantee]); 4] = [
    ("排他", &[Exclusion, Term]),
    ("通知", &[Notice]),
    ("回復", &[Recovery, Waiting]),
    ("トークン", &[Tokens, Resource]),
];

impl Library {
    /// `guarantees` のうち、いちばん重い判定。ドキュメントの保証が破れていれば、それを先に見せる。
    fn cell(self, card: &Card, guarantees: &[Guarantee]) -> RunCell {
        // ドキュメントにない保証の違反は、ほかに違反がないと分かるまで取っておく。
        let mut excused = None;
        for guarantee in guarantees {
            let Some(finding) = card.findings(*guarantee).next() else { continue };
            if !self.unpromised.contains(guarantee) {
                let words = Status::Harmful.cell(Mark::Failed.word()).to_string();
                return RunCell::Run(words, self.recorded.timeline(finding));
            }
            excused = excused.or(Some(finding));
        }
        if let Some(finding) = excused {
            return RunCell::Run("△ 保証なし".to_owned(), self.recorded.timeline(finding));
        }

        // 違反がなければ、時系列のないセルにする。`Mark` は、重い判定ほど大きい。
        let mark = guarantees.iter().map(|it| card.mark(*it)).max().unwrap_or(Mark::NotTried);
        RunCell::text(Cell { status: mark.status(), ..Cell::new(mark.word()) })
    }

    /// 判定の表の 1 行。
    fn marks(self) -> Result<Vec<RunCell>, ChapterError> {
        let card = self.recorded.card()?;
        let name = format!("{} {}", self.recorded.label, version(&card.subject));
        let marks = COLUMNS.iter().map(|(_, guarantees)| self.cell(&card, guarantees));
        // バージョンが空のときは、末尾に残る空白を除く。
        Ok([RunCell::text(name.trim_end())].into_iter().chain(marks).collect())
    }

    /// 条件の表の 1 行。
    fn conditions(self) -> Result<Vec<RunCell>, ChapterError> {
        let Card { subject, outcomes, .. } = self.recorded.card()?;
        let tried: usize = outcomes.iter().map(|it| it.passed + it.failed).sum();
        let ttl = subject.ready.ttl_ms.to_string();
        let tried = tried.to_string();
        Ok([self.recorded.label, &subject.server, &ttl, &tried].map(RunCell::text).into())
    }
}

/// 「名前 バージョン」の形の表記から取ったバージョン。名前だけなら空である。
/// `wrap` で調べるコマンドはバージョンを伝えないので、同じリリースに含まれるサーバーのものを使う。
fn version(subject: &Subject) -> &str {
    let name = if subject.subcommand == "wrap" { &subject.server } else { &subject.ready.library };
    name.rsplit_once(' ').map_or("", |(_, version)| version)
}

/// ライブラリごとの判定。
///
/// # Errors
/// 成績表を読めないとき。
pub fn marks() -> Result<RunTable, ChapterError> {
    let header = ["ライブラリ"].into_iter().chain(COLUMNS.map(|(heading, _)| heading));
    let rows = LIBRARIES.iter().map(|it| it.marks()).collect::<Result<_, _>>()?;
    Ok(RunTable { header: header.map(str::to_owned).collect(), rows })
}

/// どの成績表を、どの条件で記録したか。
///
/// # Errors
/// 成績表を読めないとき。
pub fn conditions() -> Result<RunTable, ChapterError> {
    let header = ["ライブラリ", "サーバー", "TTL(ミリ秒)", "試した数"];
    let rows = LIBRARIES.iter().map(|it| it.conditions()).collect::<Result<_, _>>()?;
    Ok(RunTable { header: header.map(str::to_owned).into(), rows })
}
