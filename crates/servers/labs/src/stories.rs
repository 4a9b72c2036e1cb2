//! 保存した記録から作る、図と表。

use chart::Table;
use golden::Provenance::{Input, Recording};
use golden::{Chapter, ChapterError, TableSource, TimelineSource};
use history::{Event, Operation, Outcome};

use crate::catalog::ALL;
use crate::kafka;
use crate::lab::{LONG_LEASE, LONGEST_WAIT, Lab, Product, SHORT_LEASE};

/// 製品のページの図と表。
#[must_use]
pub fn chapter() -> Chapter {
    // 実験ごとに、図が 1 つある。Kafka の実験は型が違うので、別に回す。
    let mut timelines = Vec::new();
    for lab in ALL {
        let draw = move || Ok(lab.timeline(&lab.recorded()?));
        timelines.push(TimelineSource::new(lab.name, Recording, draw));
    }
    for lab in kafka::ALL {
        let draw = move || Ok(lab.timeline(&lab.recorded()?));
        timelines.push(TimelineSource::new(lab.name, Recording, draw));
    }

    // 共通の 2 つの表に、製品ごとの結末と、SQL を 1 文ずつ送る実験の表が続く。
    let mut tables = vec![
        TableSource::new("settings", Input, || Ok(settings())),
        TableSource::new("versions", Recording, versions),
    ];
    for product in Product::ALL {
        tables.push(TableSource::new(&product.name(), Recording, move || outcomes(product)));
    }
    tables.extend(crate::sessions::tables());
    Chapter { name: "labs", timelines, tables, ..Chapter::default() }
}

/// 実験に使う時間の表。
fn settings() -> Table {
    let rows = [
        ("リース", SHORT_LEASE),
        ("失効させないリース", LONG_LEASE),
        ("B が待つ上限", LONGEST_WAIT),
    ];
    Table::of(
        ["設定", "値"],
        rows.map(|(name, it)| [name.to_owned(), format!("{} 秒", it.as_secs())]),
    )
}

/// 記録を取ったサーバーのバージョン。
fn versions() -> Result<Table, ChapterError> {
    let mut all = Vec::new();
    // どの記録も、最初の行にサーバーの名前とバージョンを持つ。
    for lab in ALL {
        if let Some(Operation { event: Event::Ready(software), .. }) = lab.recorded()?.first() {
            all.push(software.clone());
        }
    }
    // Kafka の実験はどれも同じサーバーを使うので、1 つだけを見る。
    if let Some(kafka::Operation { event: kafka::Event::Ready(software), .. }) =
        kafka::ALL[0].recorded()?.first()
    {
        all.push(software.clone());
    }
    // 同じサーバーの実験は続けて並んでいるので、隣どうしの重複だけを除けばよい。
    all.dedup();
    // 記録する側が必ず「名前 バージョン」の形で書くので、ここで落ちる行はない。
    let pairs = all.iter().filter_map(|software| software.split_once(' '));
    let rows = pairs.map(|(product, version)| [product.to_owned(), version.to_owned()]);
    Ok(Table::of(["製品", "バージョン"], rows))
}

/// 1 つの製品の、実験ごとの結末。セルは、その実験の図へリンクする。
fn outcomes(product: Product) -> Result<Table, ChapterError> {
    let row = |lab: &Lab| {
        let operations = lab.recorded()?;
        // 記録には、少なくとも起動の 1 行がある。
        let stock = operations.last().map(|it| it.observed.stock).unwrap_or_default();
        let outcome = Outcome::of(&operations).cell(&format!("labs::{}", lab.name));
        Ok([lab.title.to_owned(), format!("{stock} 個"), outcome])
    };
    let rows = product.labs().map(row).collect::<Result<Vec<_>, ChapterError>>()?;
    Ok(Table::of(["実験", "在庫", "結末"], rows))
}
