//! セルから実行の図へのリンクと、図の害の印の検査。

use chart::{Effect, Lane, LaneKind, TimeUnit, Timeline, TimelineStep};
use pinning::{Figure, Judged, Progress, Provenance, RunCell, RunTable};

/// 2 手の実行。`harm` の手で害が起きる。
fn run(title: &str, harm: Option<usize>) -> Timeline {
    let mut run = Timeline::new(title, TimeUnit::Logical, vec![Lane::new("A", LaneKind::Actor)]);
    run.steps.extend([TimelineStep::at(0, "読んだ。"), TimelineStep::at(0, "書いた。")]);
    if let Some(at) = harm {
        run.steps[at].effects.push(Effect::harm("A", "消失"));
    }
    Timeline { outcome: harm.map_or("残った", |_| "消えた").to_owned(), ..run }
}

/// `cells` を 1 行に並べた表 `demo::all` のデータ。
fn data(cells: Vec<RunCell>) -> String {
    let table = RunTable { header: Vec::new(), rows: vec![cells] };
    Figure::run_table("all", Provenance::Model, table).data("demo", "a_test")
}

#[test]
fn a_table_pins_each_run_of_its_cells_once() {
    let lost = RunCell::run(true, "消える", run("セル", Some(2)));
    let data = data(vec![lost.clone(), RunCell::run(false, "残る", run("セル", None)), lost]);
    let row = r#"["✗ 消える [demo::all_1_0]","✓ 残る [demo::all_1_1]","✗ 消える [demo::all_1_0]"]"#;
    assert!(data.contains(row), "{data}");
    assert_eq!(data.matches(r#""kind":"timeline""#).count(), 2);
}

#[test]
#[should_panic(expected = "セルの結果と食い違う")]
fn a_safe_cell_of_a_harmful_run_is_noticed() {
    data(vec![RunCell::run(false, "残る", run("セル", Some(2)))]);
}

#[test]
#[should_panic(expected = "セルの結果と食い違う")]
fn a_harmful_cell_of_a_safe_run_is_noticed() {
    data(vec![RunCell::run(true, "消える", run("セル", None))]);
}

/// `progress` で判定した実行の、セルの言葉と結末の行。
fn judged(harm: Option<usize>, progress: &Progress) -> [String; 2] {
    let judged = Judged::new(run("セル", harm), progress);
    let ending = judged.timeline.text().lines().last().unwrap_or_default().to_owned();
    let cell = judged.cell(harm.map_or("残る", |_| "消える"));
    // セルと図の印が食い違えば、ここで落ちる。
    data(vec![cell.clone()]);
    [words(cell), ending]
}

fn words((RunCell::Text(words) | RunCell::Run(words, _)): RunCell) -> String {
    words
}

#[test]
fn a_harmless_run_is_safe_only_if_its_work_is_done() {
    let stalled = Progress::stalled("書けない", "誰も書けなかった");
    assert_eq!(judged(None, &Progress::Done), ["✓ 残る", "結末: 残った"]);
    assert_eq!(judged(None, &stalled), ["✗ 書けない", "結末: 【害】誰も書けなかった"]);
    assert_eq!(
        [Progress::Done, stalled].map(|it| words(it.cell("残る"))),
        ["✓ 残る", "✗ 書けない"]
    );
}

#[test]
fn a_harm_hides_a_stall_but_not_a_cut() {
    let stalled = Progress::stalled("書けない", "誰も書けなかった");
    assert_eq!(judged(Some(2), &stalled), ["✗ 消える", "結末: 【害】消えた"]);
    let cut = Progress::CutOff("行が残っている".to_owned());
    assert_eq!(
        judged(Some(2), &cut),
        ["✗ 終わらない", "結末: 【害】2 手で打ち切った。行が残っている"]
    );
}
