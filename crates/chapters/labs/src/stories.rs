//! 保存した記録から作る、図と表。

use std::time::Duration;

use chart::{Table, Timeline};
use golden::Provenance::{Input, Recording};
use golden::{Chapter, ChapterError, TableSource, TimelineSource};
use history::{Event, Operation, Outcome, Topology};

use crate::catalog::ALL;
use crate::kafka;
use crate::lab::{LONG_LEASE, LONGEST_WAIT, Lab, Lock, Product, SHORT_LEASE};

/// 製品のページの図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let timeline = |lab: &'static Lab| {
        TimelineSource::new(lab.name, Recording, || Ok(lab.timeline(&lab.recorded()?)))
    };
    let consumed = |lab: &'static kafka::Lab| {
        TimelineSource::new(lab.name, Recording, || Ok(lab.timeline(&lab.recorded()?)))
    };
    let table = |it: Product| TableSource::new(&it.name(), Recording, move || outcomes(it));
    let mut tables = vec![
        TableSource::new("settings", Input, || Ok(settings())),
        TableSource::new("versions", Recording, versions),
    ];
    tables.extend(Product::ALL.map(table));
    tables.extend(crate::sessions::tables());
    let timelines = ALL.iter().map(timeline).chain(kafka::ALL.iter().map(consumed)).collect();
    Chapter { name: "labs", timelines, tables, ..Chapter::default() }
}

impl Lab {
    /// この実験の履歴 `operations` の図。途中までの履歴も描ける。
    #[must_use]
    pub fn timeline(&self, operations: &[Operation]) -> Timeline {
        let topology = match self.lock {
            Lock::EtcdCluster => Topology::Cluster,
            _ if self.is_pooled() => Topology::Pool,
            _ => Topology::Nodes,
        };
        let mut timeline = topology.timeline(self.title, operations);
        crate::labels::reword(self, &mut timeline);
        timeline
    }
}

fn settings() -> Table {
    let rows = [
        ("リース", SHORT_LEASE),
        ("失効させないリース", LONG_LEASE),
        ("B が待つ上限", LONGEST_WAIT),
    ];
    let row =
        |(name, length): (&str, Duration)| [name.to_owned(), format!("{} 秒", length.as_secs())];
    Table::of(["設定", "値"], rows.map(row))
}

/// 記録を取ったサーバーのバージョン。
fn versions() -> Result<Table, ChapterError> {
    let mut all = Vec::new();
    for lab in ALL {
        if let Some(Operation { event: Event::Ready(software), .. }) = lab.recorded()?.first() {
            all.push(software.clone());
        }
    }
    if let Some(kafka::Operation { event: kafka::Event::Ready(software), .. }) =
        kafka::ALL[0].recorded()?.first()
    {
        all.push(software.clone());
    }
    all.dedup();
    let pairs = all.iter().filter_map(|software| software.split_once(' '));
    let rows = pairs.map(|(product, version)| [product.to_owned(), version.to_owned()]);
    Ok(Table::of(["製品", "バージョン"], rows))
}

/// 1 つの製品の、実験ごとの結末。セルは、その実験の図へリンクする。
fn outcomes(product: Product) -> Result<Table, ChapterError> {
    let row = |lab: &Lab| {
        let operations = lab.recorded()?;
        let stock = operations.last().map(|it| it.observed.stock).unwrap_or_default();
        let outcome = Outcome::of(&operations).cell(&format!("labs::{}", lab.name));
        Ok([lab.title.to_owned(), format!("{stock} 個"), outcome])
    };
    let rows = product.labs().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    Ok(Table::of(["実験", "在庫", "結末"], rows))
}
