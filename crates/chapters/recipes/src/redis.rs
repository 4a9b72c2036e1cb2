//! `book/recipes_redis.md` の表。Cluster の記録は `tests/servers/redis.rs` が、成績表は `.ci/cards` が取る。

use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, RunCell, RunTable, TableSource};
use report_card::Scenario::{Failover, FailoverToken, StaleWrite, StaleWriteEarly};

use crate::cards::{read, worst};
use crate::record::{Outcome, table};

pub fn add(mut chapter: Chapter) -> Chapter {
    let recorded = |name, corner: &'static str, json: &'static str| {
        TableSource::new(name, Recording, move || {
            let outcomes: Vec<Outcome> = golden::read("crates/chapters/recipes/recorded", json)?;
            Ok(table(corner, &outcomes))
        })
    };
    chapter.tables.extend([
        recorded("redis_keys", "キーの名前", include_str!("../recorded/redis_keys.json")),
        recorded("redis_cluster", "書き手", include_str!("../recorded/redis_cluster.json")),
    ]);
    chapter.with_run_table("redis_cards", Recording, cards)
}

fn cards() -> Result<RunTable, ChapterError> {
    let card = read(include_str!("../recorded/redis-scripts.json"))?;
    let (stale, rest): (Vec<_>, Vec<_>) = card
        .results
        .into_iter()
        .partition(|it| matches!(it.scenario, StaleWrite | StaleWriteEarly));
    let (failovers, rest) =
        rest.into_iter().partition(|it| matches!(it.scenario, Failover | FailoverToken));
    let rows = [
        ("古い持ち主が書く", stale),
        ("古い持ち主が書く(HSET)", read(include_str!("../recorded/redis-unguarded.json"))?.results),
        ("停止、通信の故障、再起動など", rest),
        ("再起動(永続化なし)", read(include_str!("../recorded/redis-volatile.json"))?.results),
        ("フェイルオーバー", failovers),
    ];
    let row = |(head, results): (_, Vec<_>)| Ok(vec![RunCell::text(head), worst(&results)?]);
    let rows = rows.into_iter().map(row).collect::<Result<_, ChapterError>>()?;
    Ok(RunTable { header: vec!["筋書き".to_owned(), card.subject.server], rows })
}
