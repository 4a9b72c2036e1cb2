//! 保存した記録から作る、図と表。

use std::time::Duration;

use chart::{Table, Timeline};
use golden::Provenance::{Input, Recording};
use golden::{Chapter, ChapterError, TableSource, TimelineSource};
use history::{Event, Operation, Outcome, STOCK, Topology, order_size};
use sim::Client::{A, B};

use crate::catalog::ALL;
use crate::lab::{LONG_LEASE, LONGEST_WAIT, Lab, Lock, SHORT_LEASE, Server};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let timeline = |lab: &'static Lab| {
        TimelineSource::new(lab.name, Recording, || Ok(lab.timeline(&lab.recorded()?)))
    };
    let table =
        |server: Server| TableSource::new(&server.name(), Recording, move || outcomes(server));
    let mut tables = vec![
        TableSource::new("settings", Input, || Ok(settings())),
        TableSource::new("servers", Recording, servers),
        TableSource::new("versions", Recording, versions),
    ];
    tables.extend(Server::ALL.map(table));
    tables.extend(crate::sessions::tables());
    let timelines = ALL.iter().map(timeline).collect();
    Chapter { name: "labs", timelines, tables, ..Chapter::default() }
}

impl Lab {
    /// この実験の履歴 `operations` の図。途中までの履歴も描ける。
    #[must_use]
    pub fn timeline(&self, operations: &[Operation]) -> Timeline {
        let topology = match self.lock {
            Lock::EtcdCluster => Topology::Cluster,
            Lock::PooledSession | Lock::PooledTransaction => Topology::Pool,
            _ => Topology::Nodes,
        };
        let mut timeline = topology.timeline(self.title, operations);
        crate::labels::reword(self, &mut timeline);
        timeline
    }

    /// 保存した記録の結末を書き、図へリンクする、表のセル。
    ///
    /// # Errors
    /// 記録が、今の形と違うとき。
    pub fn cell(&self) -> Result<String, ChapterError> {
        Ok(Outcome::of(&self.recorded()?).cell(&format!("labs::{}", self.name)))
    }
}

/// どの実験にも共通の設定。
fn settings() -> Table {
    let items = |count: i64| format!("{count} 個");
    let seconds = |length: Duration| format!("{} 秒", length.as_secs());
    let rows = [
        ("初めの在庫", items(STOCK)),
        ("A の注文", items(order_size(A))),
        ("B の注文", items(order_size(B))),
        ("両方を引いた在庫", items(STOCK - order_size(A) - order_size(B))),
        ("失効を待つ実験のリース", seconds(SHORT_LEASE)),
        ("失効を待たない実験のリース", seconds(LONG_LEASE)),
        ("B が待つ上限", seconds(LONGEST_WAIT)),
    ];
    Table::of(["設定", "値"], rows.map(|(name, value)| [name.to_owned(), value]))
}

/// A を止める実験の結末を、書き込みを比較しない場合と、比較する場合で並べる。
fn servers() -> Result<Table, ChapterError> {
    let rows = [
        ("SQLite", "sqlite_unfenced", Some("sqlite_fenced")),
        ("etcd", "etcd_unfenced", Some("etcd_fenced")),
        ("ZooKeeper", "zookeeper_unfenced", Some("zookeeper_fenced")),
        ("Redis", "redis_unfenced", Some("redis_fenced")),
        ("Redlock", "redlock_unfenced", Some("redlock_marked")),
        ("PostgreSQL (既定の設定)", "postgres_advisory", None),
        ("PostgreSQL (タイムアウト)", "postgres_unfenced", Some("postgres_fenced")),
    ];
    let cell = |name: &str| {
        crate::find(name).ok_or_else(|| ChapterError::NotFound(format!("実験 {name} ")))?.cell()
    };
    let row = |(name, unguarded, guarded): (&str, &str, Option<&str>)| {
        let guarded = guarded.map_or_else(|| Ok("実験なし".to_owned()), cell)?;
        Ok([name.to_owned(), cell(unguarded)?, guarded])
    };
    let rows = rows.into_iter().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    Ok(Table::of(["ロック", "比較なし", "比較あり"], rows))
}

/// 記録を取ったサーバーのバージョン。
fn versions() -> Result<Table, ChapterError> {
    let row = |server: Server| {
        let recorded = server.labs().next().map(Lab::recorded).transpose()?.unwrap_or_default();
        Ok([server.name(), software(&recorded).unwrap_or_default().to_owned()])
    };
    let mut rows = Server::ALL.into_iter().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    rows.push(["mysql".to_owned(), crate::sessions::mysql_version()?]);
    Ok(Table::of(["実験", "サーバー"], rows))
}

fn software(operations: &[Operation]) -> Option<&str> {
    match &operations.first()?.event {
        Event::Ready(software) => Some(software),
        _ => None,
    }
}

/// 1 つの製品の、実験ごとの結末。
fn outcomes(server: Server) -> Result<Table, ChapterError> {
    let row = |lab: &Lab| Ok([lab.title.to_owned(), lab.cell()?]);
    let rows = server.labs().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    Ok(Table::of(["実験", "結末"], rows))
}
