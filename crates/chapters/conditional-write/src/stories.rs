//! この章の図と表。
//!
//! `recorded/` のうち、SQLite の記録は `tests/real` が取る。
//! PostgreSQL と MariaDB の記録はサーバーが要るので、クレート `labs` のテスト `servers` が取る。

use chart::{Table, Timeline};
use golden::Provenance::{Model, Recording};
use golden::{Chapter, TableSource, TimelineSource, read};

use crate::mall::{self, Defence, Delay};

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let zombie = || Ok(Timeline::from_json(include_str!("../recorded/zombie.json"))?);
    let gateway = || Ok(mall::run(Defence::Gateway, Delay::Long));
    let chapter = Chapter {
        name: "conditional-write",
        timelines: vec![
            TimelineSource::new("zombie", Recording, zombie),
            TimelineSource::new("gateway", Model, gateway),
        ],
        tables: vec![
            recorded(
                "isolation",
                ["データベースと分離レベル", "B の UPDATE", "そのまま読み直すと"],
                include_str!("../recorded/isolation.json"),
            ),
            recorded(
                "skew_levels",
                ["分離レベルと読み方", "B の結果", "在庫の合計"],
                include_str!("../recorded/skew_levels.json"),
            ),
        ],
        ..Chapter::default()
    };
    let reach = || read("reach", include_str!("../recorded/reach.json"));
    let ways = || Ok(mall::ways());
    chapter.with_run_table("reach", Recording, reach).with_run_table("ways", Model, ways)
}

/// 記録の JSON `rows` に、見出しをつけた表。
fn recorded(name: &'static str, header: [&'static str; 3], rows: &'static str) -> TableSource {
    TableSource::new(name, Recording, move || {
        Ok(Table { header: header.map(str::to_owned).to_vec(), rows: read(name, rows)? })
    })
}
