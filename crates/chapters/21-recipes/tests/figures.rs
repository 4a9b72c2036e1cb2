//! レシピの図と表。`recorded/` の記録は、`recipe-tests` が取る。

use anyhow::{Context as _, Result};
use chart::Table;
use pinning::{Figure, Provenance, RunCell, RunTable, pin_figure};
use recipes::Step::{Acknowledge, Clear, Send, SendWithKey, Take, TakeAndAdvance, TakeAndKeep};
use recipes::scheduler::{self, Fault, Recording, Run};
use recipes::{Way, crashes, handover};

/// 記録を取り直すコマンド。PostgreSQL と PgBouncer が要る。
const RENEW: &str = "INSTA_UPDATE=always cargo test -p recipe-tests --features servers \
    -- --ignored recipe_5 every_defence --skip weekly_";

/// A は、在庫の更新と請求の 2 手を終え、ack の前に落ちる。
#[test]
fn a_crash_before_the_ack_repeats_the_work() {
    let way = Way { consume: &[Take, Send, Acknowledge], relay: &[] };
    let timeline = handover::play("処理のあとで ack すると、二重に処理する", way, &[2]).timeline;
    pin_figure!(Figure::timeline("answer_last", Provenance::Model, timeline));
}

/// コミットしてから ack を返し、請求してから行を済みにする。
const BOXES: Way = Way { consume: &[TakeAndKeep, Acknowledge], relay: &[SendWithKey, Clear] };

/// A は、コミットの 1 手で落ちる。
#[test]
fn inbox_and_outbox_survive_a_crash_after_the_commit() {
    let title = "ワーカーが落ちても、在庫の更新と請求は 1 回で済む";
    let timeline = handover::play(title, BOXES, &[1]).timeline;
    pin_figure!(Figure::timeline("boxes", Provenance::Model, timeline));
}

/// A は、コミット、ack、請求の 3 手で落ちる。
#[test]
fn a_crash_while_relaying_charges_once() {
    insta::assert_snapshot!(handover::play("", BOXES, &[3]).timeline.text(), @"
    手  秒  A  B  キュー   DB        決済       出来事
    0   0         注文 41  在庫 100  請求 0 回
    1   0         注文 41  在庫 97   請求 0 回  A: 更新 -> DB: 受理
                                                DB: 請求待ち
    2   0         (空)     在庫 97   請求 0 回  A: ack -> キュー: 受理
    3   0         (空)     在庫 97   請求 1 回  A: 請求 -> 決済: 受理
    4   0   x     (空)     在庫 97   請求 1 回  A:【故障】クラッシュ
    5   10  x     (空)     在庫 97   請求 1 回  B: 請求 -> 決済: 同じ注文
                                                【保護】重複を防止
    6   10  x     (空)     在庫 97   請求 1 回  B: 完了 -> DB: 受理
    結末: 【保護】在庫は 97 で、請求も注文と合っている
    ");
}

#[test]
fn doing_it_once_takes_a_record_and_a_key() {
    let way = |consume| Way { consume, relay: &[] };
    let ways = [
        ("処理の前に ack", way(&[Acknowledge, Take, Send])),
        ("処理のあとで ack", way(&[Take, Send, Acknowledge])),
        ("処理のあとで ack + べき等キー", way(&[Take, SendWithKey, Acknowledge])),
        ("インボックス + アウトボックス", Way { relay: &[Send, Clear], ..BOXES }),
        ("インボックス + アウトボックス + べき等キー", BOXES),
        ("オフセット + べき等キー(送り手の重複なし)", way(&[SendWithKey, TakeAndAdvance])),
    ];
    // 1 つの注文を渡されるワーカーの数の上限。
    let workers = 3;
    let rows = ways.map(|(name, way)| crashes::row(name, way, workers)).into();
    let header = ["方式", "在庫の更新", "請求"].map(str::to_owned).into();
    pin_figure!(Figure::run_table("crashes", Provenance::Search, RunTable { header, rows }));
}

#[test]
fn a_job_runs_twice_under_a_right_lock() {
    let run = Run::play(Recording::Never, Fault::Late);
    let timeline = scheduler::judge("ロックは正しいのに、ジョブが 2 回動く", &run).timeline;
    pin_figure!(Figure::timeline("again", Provenance::Model, timeline));
}

/// A は、取得と実行記録の確認の 2 手を終え、コミットの前に止まる。
#[test]
fn overlapping_jobs_commit_once() {
    let run = Run::play(Recording::Together, Fault::Pause(2));
    let timeline = scheduler::judge("ジョブが重なっても、結果は 1 回だけ残る", &run).timeline;
    pin_figure!(Figure::timeline("committed_once", Provenance::Model, timeline));
}

#[test]
fn the_run_must_be_recorded_with_its_result() {
    let header = ["実行記録を書く時点", "B が遅れて起動", "A が落ちる", "A が止まって再開"];
    let ways = [
        ("書かない", Recording::Never),
        ("在庫を引く前", Recording::Before),
        ("在庫を引いたあと", Recording::After),
        ("同じトランザクション", Recording::Together),
    ];
    let row = |(name, way): (&str, Recording)| {
        // `header` の 2 列目からと、同じ順に並べる。落ちる時点と止まる時点は、すべて試す。
        let faults_by_column =
            [vec![Fault::Late], way.at_every_step(Fault::Crash), way.at_every_step(Fault::Pause)];
        let mut cells = vec![RunCell::text(name)];
        for (faults, column) in faults_by_column.iter().zip(&header[1..]) {
            cells.push(scheduler::cell(&format!("{name}: {column}"), way, faults));
        }
        cells
    };
    let table = RunTable { header: header.map(str::to_owned).into(), rows: ways.map(row).into() };
    pin_figure!(Figure::run_table("recordings", Provenance::Model, table));
}

#[test]
fn jobs_overlap_after_a_pause_or_a_silent_cut() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let table = headed_table(include_str!("../recorded/overlap.json"))?;
    pin_figure!(Figure::table("overlap", Provenance::Recording, table));
    Ok(())
}

#[test]
fn removing_any_defence_does_harm() -> Result<()> {
    pinning::shows_a_record(RENEW);
    let table = headed_table(include_str!("../recorded/defences.json"))?;
    pin_figure!(Figure::table("defences", Provenance::Recording, table));
    Ok(())
}

/// `json` はセルの行の並びで、最初の行が見出しである。
fn headed_table(json: &str) -> Result<Table> {
    let rows: Vec<Vec<String>> = pinning::read("crates/chapters/21-recipes/recorded", json)?;
    let mut rows = rows.into_iter();
    let header = rows.next().context("見出しの行がない")?;
    Ok(Table { header, rows: rows.collect() })
}
