//! 設定ごとに、どの保証が守られるかを調べる探索と、その記録から作る表。

use chart::Status;
use golden::{ChapterError, RunCell, RunTable, Search, Searches};
use model_check::Narrate as _;

use crate::cluster::{Cluster, Stamp};
use crate::guarantee::{Guarantee, GuaranteeMonitor};

/// 表で比べる設定。正しい設定と、そこから 1 か所だけ変えたものである。
const SETTINGS: [(&str, Cluster); 3] = [
    ("トークンで比べ、2 ノードから読む", Cluster::QUORUM),
    ("トークンで比べ、1 ノードから読む", Cluster { reads: 1, ..Cluster::QUORUM }),
    ("時刻で比べ、2 ノードから読む", Cluster { stamp: Stamp::Clock, ..Cluster::QUORUM }),
];

/// 記録を引く名前。
fn name(Cluster { stamp, writes, reads }: Cluster) -> String {
    let stamp = match stamp {
        Stamp::Token => "token",
        Stamp::Clock => "clock",
    };
    format!("stamp={stamp} w={writes} r={reads}")
}

/// 表の行ごとの探索。
#[must_use]
pub fn searches() -> Searches {
    let mut all = Searches::default();
    for (_, cluster) in SETTINGS {
        all.add(Search::new(name(cluster), cluster, GuaranteeMonitor).exhaustive());
    }
    all
}

/// 保証が成り立つか、最短の反例で何が起きるか。
fn claim(setting: &str, cluster: Cluster, guarantee: Guarantee) -> Result<RunCell, ChapterError> {
    let records = golden::search_records!()?;
    let Some(actions) = records.get(&name(cluster))?.breaking(&cluster, guarantee as usize)? else {
        return Ok(RunCell::text(Status::Safe.cell("成り立つ")));
    };
    let violation = match guarantee {
        Guarantee::DoneIsRead => "古い値が返る",
        Guarantee::ZombieNeverSucceeds => "成功する",
    };
    let title = format!("「{}」の反例({setting})", guarantee.name());
    Ok(RunCell::run(true, violation, cluster.draw(&title, &actions)?))
}

/// 設定ごとの、すべての保証。
pub(crate) fn guarantees() -> Result<RunTable, ChapterError> {
    let mut header = vec!["設定".to_owned()];
    header.extend(Guarantee::ALL.map(|guarantee| guarantee.name().to_owned()));
    let mut rows = Vec::new();
    for (setting, cluster) in SETTINGS {
        let mut row = vec![RunCell::text(setting)];
        for guarantee in Guarantee::ALL {
            row.push(claim(setting, cluster, guarantee)?);
        }
        rows.push(row);
    }
    Ok(RunTable { header, rows })
}
