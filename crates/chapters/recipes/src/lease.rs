//! `book/recipes_lease.md` の表。`.ci/cards --record recipes` で取った成績表から作る。

use chart::{Cell, Status};
use golden::{Chapter, ChapterError, Provenance, RunCell, RunTable};
use report_card::{Card, Verdict};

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

/// 記録した成績表。まだ記録していなければ `None`。
fn read((_, language, variant): Row, database: &str) -> Result<Option<Card>, ChapterError> {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/recorded");
    let file = format!("{directory}/lease-{language}-{database}{variant}.json");
    let Ok(json) = std::fs::read_to_string(file) else { return Ok(None) };
    let (path, remedy) = ("crates/chapters/recipes/recorded", ".ci/cards --record で取り直す。");
    Card::from_json(&json).map(Some).map_err(|_| ChapterError::Record { path, remedy })
}

fn table(corner: &str, rows: &[Row]) -> Result<RunTable, ChapterError> {
    let mut table = RunTable { header: vec![corner.to_owned()], rows: Vec::new() };
    for database in DATABASES {
        let missing = || ChapterError::NotFound(format!("{database} の成績表"));
        table.header.push(read(CARDS[0], database)?.ok_or_else(missing)?.subject.server);
    }
    for &row in rows {
        let mut cells = vec![RunCell::text(row.0)];
        for database in DATABASES {
            cells.push(cell(read(row, database)?.as_ref()));
        }
        table.rows.push(cells);
    }
    Ok(table)
}

/// いちばん重い判定のセル。筋書きが複数ならその数を、何か見つかっていればその時系列を添える。
fn cell(card: Option<&Card>) -> RunCell {
    // 止まっている持ち主に知らせが遅れるのは、どのリースでも同じなので、本文で断って表からは外す。
    let skipped = [Verdict::NotApplicable, Verdict::Late];
    let results = card.into_iter().flat_map(|card| &card.results);
    let judged: Vec<_> = results.filter(|it| !skipped.contains(&it.verdict)).collect();
    let Some(worst) = judged.iter().max_by_key(|it| it.verdict) else {
        return RunCell::text(Status::NotApplicable.cell("試していない"));
    };
    let words = match judged.len() {
        1 => worst.verdict.word().to_owned(),
        count => format!("{}({count})", worst.verdict.word()),
    };
    let text = Cell { status: worst.verdict.status(), ..Cell::new(&words) }.to_string();
    match worst.timeline() {
        Some(run) => RunCell::Run(text, run),
        None => RunCell::Text(text),
    }
}
