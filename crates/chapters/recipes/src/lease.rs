//! `book/recipes_lease.md` の表。`.ci/cards --record recipes` で取った成績表から作る。

use golden::{Chapter, ChapterError, Provenance, RunCell, RunTable};
use report_card::Card;

use crate::cards::{read, worst};

/// 表の 1 行。見出しと、カードの名前 `lease-言語-データベース-変種` のうち言語と変種を持つ。
type Row = (&'static str, &'static str, &'static str);

const DATABASES: [&str; 2] = ["postgres", "mysql"];

const CARDS: &[Row] = &[
    ("Python", "python", ""),
    ("TypeScript", "typescript", ""),
    ("Go", "go", ""),
    ("Java", "java", ""),
    ("Rust", "rust", ""),
    ("トークンなし", "python", "-unguarded"),
];

const LEVELS: &[Row] = &[
    ("READ COMMITTED", "python", "-read-committed"),
    ("REPEATABLE READ", "python", "-repeatable-read"),
    ("SERIALIZABLE", "python", "-serializable"),
];

const STALL: &[Row] =
    &[("タイムアウトなし", "python", "-transaction"), ("タイムアウトあり", "python", "-timeout")];

const ROLLOUT: &[Row] = &[("A だけ", "python", "-old-a"), ("B だけ", "python", "-old-b")];

pub fn add(chapter: Chapter) -> Chapter {
    chapter
        .with_run_table("lease_cards", Provenance::Recording, || table("コード", CARDS))
        .with_run_table("lease_levels", Provenance::Recording, || table("分離レベル", LEVELS))
        .with_run_table("lease_stall", Provenance::Recording, || table("書き方", STALL))
        .with_run_table("lease_rollout", Provenance::Recording, || table("旧コード", ROLLOUT))
}

fn card((_, language, variant): Row, database: &str) -> Result<Card, ChapterError> {
    let name = format!("lease-{language}-{database}{variant}");
    let file = format!("{}/recorded/{name}.json", env!("CARGO_MANIFEST_DIR"));
    let missing = |_| ChapterError::NotFound(format!("{name} の成績表"));
    read(&std::fs::read_to_string(file).map_err(missing)?)
}

fn table(corner: &str, rows: &[Row]) -> Result<RunTable, ChapterError> {
    let mut table = RunTable { header: vec![corner.to_owned()], rows: Vec::new() };
    for database in DATABASES {
        table.header.push(card(rows[0], database)?.subject.server);
    }
    for &row in rows {
        let mut cells = vec![RunCell::text(row.0)];
        for database in DATABASES {
            cells.push(worst(&card(row, database)?.results)?);
        }
        table.rows.push(cells);
    }
    Ok(table)
}
