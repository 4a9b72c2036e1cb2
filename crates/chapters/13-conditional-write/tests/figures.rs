//! この章の図と表。SQLite を動かして描くものは、`sqlite.rs` にある。

use anyhow::Result;
use chart::{Impact, Table, Timeline};
use conditional_write::mall::{self, Defence, Delay};
use pinning::{Figure, Provenance, RunCell, RunTable, pin_figure, read};

/// 記録を取り直すコマンド。PostgreSQL と MariaDB が要る。
const RENEW: &str =
    "INSTA_UPDATE=always cargo test -p recipe-tests --features servers -- --ignored isolation";

#[test]
fn only_read_committed_rereads_the_new_version() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let header = ["データベースと分離レベル", "B の UPDATE", "そのまま読み直すと"];
    let rows: Vec<[String; 3]> = read("isolation", include_str!("../recorded/isolation.json"))?;
    pin_figure!(Figure::table("isolation", Provenance::Recording, Table::of(header, rows)));
    Ok(())
}

#[test]
fn serializable_or_row_locks_stop_write_skew() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let header = ["分離レベルと読み方", "B の結果", "在庫の合計"];
    let rows: Vec<[String; 3]> = read("skew_levels", include_str!("../recorded/skew_levels.json"))?;
    pin_figure!(Figure::table("skew_levels", Provenance::Recording, Table::of(header, rows)));
    Ok(())
}

#[test]
fn a_gateway_cannot_stop_what_it_has_passed() {
    let (_, run) = mall::run(Defence::Gateway, Delay::Long);
    pin_figure!(Figure::timeline("gateway", Provenance::Model, run.timeline));
}

#[test]
fn only_syncing_ends_right_after_every_delay() {
    let delays = [Delay::Paused, Delay::Short, Delay::Long];
    let mut header = vec!["守り方".to_owned()];
    header.extend(delays.map(Delay::name));

    let mut rows = Vec::new();
    let mut runs = Vec::new();
    for defence in [Defence::Gateway, Defence::LockDelay, Defence::Stonith, Defence::Sync] {
        let mut row = vec![RunCell::text(defence.name())];
        for delay in delays {
            let (words, run) = mall::run(defence, delay);
            runs.push(run.timeline.clone());
            row.push(run.cell(&words));
        }
        rows.push(row);
    }
    pin_figure!(Figure::run_table("ways", Provenance::Model, RunTable { header, rows }));
    runs.iter().for_each(assert_harmful_exactly_when_the_old_stock_stays);
}

/// モールの図の印は届いた順序から決めているので、最後に残った値と突き合わせる。
#[track_caller]
fn assert_harmful_exactly_when_the_old_stock_stays(run: &Timeline) {
    let last = run.steps.iter().rev().find_map(|step| step.facts.get("値"));
    let is_harmful = run.impact() == Some(Impact::Harm);
    assert_eq!(is_harmful, last.is_some_and(|it| it == "97"), "{}", run.text());
}
