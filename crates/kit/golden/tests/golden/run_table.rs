//! セルから実行の図へのリンクと、図の害の印の検査。

use chart::{Effect, Kind, Lane, Step, Timeline};
use golden::{Chapter, ChapterError, Findings, Provenance, RunCell, RunTable, TimelineSource};

/// 2 手の実行。`harm` の手で害が起きる。
fn run(title: &str, harm: Option<usize>) -> Timeline {
    let mut run = Timeline::new(title, "時刻", vec![Lane::new("A", Kind::Actor)]);
    run.steps.extend([Step::at(0, "読んだ。"), Step::at(0, "書いた。")]);
    let mut findings = Findings::default();
    if let Some(at) = harm {
        findings.add(at, Effect::harm("A", "消失"), "消えた");
    }
    findings.mark(run, "残った")
}

/// 手 2 に害のある図 `lost` と、`cells` を 1 行に並べた表 `all` を持つ章。
fn chapter(cells: Vec<RunCell>) -> Chapter {
    let placed = TimelineSource::new("lost", Provenance::Model, || Ok(run("図", Some(2))));
    let table = move || Ok(RunTable { header: Vec::new(), rows: vec![cells.clone()] });
    let chapter = Chapter { name: "demo", timelines: vec![placed], ..Chapter::default() };
    chapter.with_run_table("all", Provenance::Model, table)
}

#[test]
fn a_cell_links_to_the_placed_figure_of_its_run_or_to_a_new_one() {
    let lost = RunCell::run(true, "消える", run("セル", Some(2)));
    let chapter = chapter(vec![lost, RunCell::run(false, "残る", run("セル", None))]);
    let rows = (chapter.tables[0].make)().unwrap().rows;
    assert_eq!(rows, [["✗ 消える [demo::lost]", "✓ 残る [demo::all_1_1]"]]);
    assert_eq!(chapter.names().collect::<Vec<_>>(), ["lost", "all_1_1", "all"]);
    chapter.assert_harm_is_marked(|_, _| None).unwrap();
}

#[test]
fn a_table_that_cannot_be_made_fails_when_it_is_asked_for() {
    let fail = || Err(ChapterError::NotFound("反例".to_owned()));
    let chapter = Chapter::default().with_run_table("all", Provenance::Model, fail);
    assert!(chapter.run("all").is_err());
}

#[test]
#[should_panic(expected = "印は手 [2] にある")]
fn a_mark_at_another_step_is_noticed() {
    chapter(Vec::new()).assert_harm_is_marked(|_, _| Some(vec![1])).unwrap();
}

#[test]
#[should_panic(expected = "セルの結果と食い違う")]
fn a_safe_cell_of_a_harmful_run_is_noticed() {
    let cell = RunCell::run(false, "残る", run("セル", Some(2)));
    chapter(vec![cell]).assert_harm_is_marked(|_, _| None).unwrap();
}
