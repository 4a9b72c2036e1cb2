//! 実在のライブラリの成績表と、その一覧。アダプターは `crates/tools/lockcheck/adapters` にある。

use chart::{Cell, Status};
use golden::{ChapterError, RunCell, RunTable};
use report_card::Scenario::{self, *};
use report_card::{Subject, Verdict};

use crate::Recorded;
use crate::recorded::recorded;

/// 成績表を載せるライブラリかコマンド。
#[derive(Clone, Copy, Debug)]
pub struct Library {
    /// 成績表
    pub recorded: Recorded,
    /// 原因ごとの、それが現れる筋書きと、一覧に書く言葉。成績表に現れたものだけを書く
    causes: &'static [(&'static [Scenario], &'static str)],
}

const fn plain(recorded: Recorded) -> Library {
    Library { recorded, causes: &[] }
}

/// python-redis-lock の `Lock`。
pub const PYTHON_REDIS_LOCK: Library = Library {
    recorded: recorded!("python-redis-lock", "python-redis-lock"),
    causes: &[
        (&[ReorderRelease], "遅れた解放で持ち主が 2 人になる"),
        (&[ZombieAgain], "取得し直すと例外になる"),
        (&[WaitCrash], "待機から戻らない"),
    ],
};

/// ShedLock の `JdbcTemplateLockProvider`。
pub const SHEDLOCK: Library = Library {
    recorded: recorded!("shedlock", "ShedLock"),
    causes: &[(
        &[SweepAcquire, SweepRenew, SweepRelease],
        "コミット前に止まると、ほかも待たされる",
    )],
};

/// `etcdctl lock` コマンド。
pub const ETCDCTL_LOCK: Library = Library {
    recorded: recorded!("etcdctl-lock", "etcdctl lock"),
    causes: &[
        (
            &[ZombieRenew, ZombieRevive, SweepRenew, ToldPause, ToldHole, ToldCut, PauseAlone],
            "失ってもジョブを止めない",
        ),
        (&[WaitZombie], "待機中に失効してもジョブを起動する"),
    ],
};

/// ページに並べる順。
pub const LIBRARIES: &[Library] = &[
    plain(recorded!("redis-py", "redis-py")),
    PYTHON_REDIS_LOCK,
    plain(recorded!("kazoo", "kazoo")),
    plain(recorded!("redlock", "node-redlock")),
    Library {
        recorded: recorded!("redis-semaphore", "redis-semaphore"),
        causes: &[(&[ToldHole, ToldCut], "通信できない間は、失効を知らせない")],
    },
    Library {
        recorded: recorded!("proper-lockfile", "proper-lockfile"),
        causes: &[(&[ZombieRelease], "止まっていた持ち主が、他人のロックを解放する")],
    },
    Library {
        recorded: recorded!("redisson", "Redisson RLock"),
        causes: &[(&[CancelAcquire], "取得中に割り込むと、ロックが空かない")],
    },
    plain(recorded!("redisson-fenced", "Redisson RFencedLock")),
    plain(recorded!("curator", "Curator")),
    SHEDLOCK,
    plain(recorded!("redsync", "redsync")),
    Library {
        recorded: recorded!("etcd-mutex", "etcd Mutex"),
        causes: &[(
            &[SweepRelease, SweepAcquire, CancelAcquire],
            "エラーのあと、空かないことがある",
        )],
    },
    plain(recorded!("rslock", "rslock")),
    ETCDCTL_LOCK,
    Library {
        recorded: recorded!("consul-lock", "consul lock"),
        causes: &[(&[ToldHole], "応答がない間は、ジョブを止めない")],
    },
    plain(recorded!("flock", "flock")),
];

impl Library {
    /// 成績表の、本の中での名前。
    #[must_use]
    pub fn key(self) -> String {
        self.recorded.name.replace('-', "_")
    }

    /// 保証ごとに 1 行の成績表。
    pub(crate) fn table(self) -> Result<RunTable, ChapterError> {
        let card = self.recorded.card()?;
        let rows = card.rows().into_iter().map(|(guarantee, outcome)| {
            Ok(vec![RunCell::text(guarantee.title()), self.recorded.cell(outcome.scenario)?])
        });
        let rows = rows.collect::<Result<_, ChapterError>>()?;
        Ok(RunTable { header: ["保証", "判定"].map(str::to_owned).into(), rows })
    }

    /// 見つかったことを述べるセル。どのリースにもある限界と、サーバーの設定は書かない。
    ///
    /// # Errors
    /// 成績表を読めないとき。原因を調べていない失敗があるとき。
    pub fn found(self) -> Result<String, ChapterError> {
        let card = self.recorded.card()?;
        let is_explained = |it: Scenario| self.causes.iter().any(|(all, _)| all.contains(&it));
        let mut failures = card.results.iter().filter(|it| it.verdict.is_failure());
        if let Some(new) = failures.find(|it| !is_explained(it.scenario)) {
            let (path, scenario) = (self.recorded.path, new.scenario.name());
            return Err(ChapterError::NotFound(format!("{path} の {scenario} の原因の説明")));
        }
        let shows = |it: &Scenario| card.result(*it).is_some_and(|it| it.verdict > Verdict::Ok);
        let shown = self.causes.iter().filter(|(all, _)| all.iter().any(shows));
        let words = shown.map(|(_, words)| *words).collect::<Vec<_>>().join("。");
        let cell = match words.as_str() {
            "" => Status::Safe.cell("不具合は見つからず"),
            words => Cell { status: card.verdict().status(), ..Cell::new(words) },
        };
        Ok(cell.to_string())
    }

    fn row(self) -> Result<Vec<RunCell>, ChapterError> {
        let (subject, found) = (self.recorded.card()?.subject, self.found()?);
        let cells =
            [self.recorded.label, version(&subject), &subject.server, &subject.date, &found];
        Ok(cells.map(RunCell::text).into())
    }
}

/// コマンドはバージョンを伝えないので、同じリリースに含まれるサーバーのものを使う。
fn version(subject: &Subject) -> &str {
    let name = if subject.subcommand == "wrap" { &subject.server } else { &subject.ready.library };
    name.rsplit_once(' ').map_or("記録なし", |(_, version)| version)
}

/// どの成績表を、どの条件で記録したか。本文の一覧は、ここから値を引く。
pub(crate) fn overview() -> Result<RunTable, ChapterError> {
    let header = ["名前", "バージョン", "サーバー", "日付", "結果"];
    let rows = LIBRARIES.iter().map(|it| it.row()).collect::<Result<_, _>>()?;
    Ok(RunTable { header: header.map(str::to_owned).into(), rows })
}
