//! ステップ、修了課題、演習の一覧。80 桁の端末に収める。

use anyhow::Result;
use track::judge::STEPS;
use track::judge::exam::HINTS;

use super::answers::{Answers, State};
use super::catalog::Kind;
use crate::progress::Project;
use crate::system::files;
use crate::system::terminal::say;

/// 修了課題のある章。
const EXAM_CHAPTER: usize = 10;

/// 一覧の 1 行。
struct Row {
    chapter: usize,
    /// 桁をそろえた、番号と題
    text: String,
    state: State,
}

/// どこまで解けたかと、次にすることを表示する。
pub(super) fn show(answers: &Answers) -> Result<()> {
    let root = &answers.catalog.root;
    let projects = Project::all(root)?;
    let kinds = [steps(&projects), exams(&projects), exercises(answers)?];
    // 安定ソートなので、同じ章では、ステップが先になる。
    let mut rows: Vec<&Row> = kinds.iter().flatten().collect();
    rows.sort_by_key(|row| row.chapter);

    let summary = files::read(&root.join("book/SUMMARY.md"))?;
    let parts = parts(&summary);
    for part in rows.chunk_by(|a, b| parts.get(a.chapter - 1) == parts.get(b.chapter - 1)) {
        say(&format!("\n{}", parts.get(part[0].chapter - 1).unwrap_or(&"")));
        for row in part {
            let mark = match row.state {
                State::Untouched => '-',
                State::Begun => '*',
                State::Solved => '✓',
            };
            say(&format!("{mark} {}", row.text));
        }
    }

    let [steps, exams, exercises] = kinds.map(|rows| tally(&rows));
    say("\n* は途中である。");
    for Kind { label, task } in Kind::ALL {
        say(&format!("「{label}」の演習は、{task}。"));
    }
    say(&format!("解いた数: ステップ {steps}、修了課題 {exams}、演習 {exercises}"));
    say(&super::next_exercise(answers)?);
    match scaffold::missing_project(root) {
        Some(remedy) if projects.is_empty() => say(&remedy),
        _ => tell_next_step(&projects),
    }
    Ok(())
}

/// 目次 `summary` の章ごとの、部の題。
fn parts(summary: &str) -> Vec<&str> {
    let mut part = "";
    let mut parts = Vec::new();
    for line in summary.lines() {
        part = line.strip_prefix("# ").unwrap_or(part);
        if line.starts_with("- [") {
            parts.push(part);
        }
    }
    parts
}

/// `4/11` のような、解いた数。
fn tally(rows: &[Row]) -> String {
    format!("{}/{}", rows.iter().filter(|row| row.state == State::Solved).count(), rows.len())
}

/// ステップと修了課題には合格の記録しかないので、途中にはならない。
fn state_in(projects: &[Project], name: &str) -> State {
    if projects.iter().any(|it| it.has_passed(name)) { State::Solved } else { State::Untouched }
}

fn steps(projects: &[Project]) -> Vec<Row> {
    let rows = (1..).zip(STEPS).map(|(number, step)| Row {
        chapter: step.chapter,
        text: format!("ステップ {number:<9}{}", step.title),
        state: state_in(projects, &number.to_string()),
    });
    rows.collect()
}

fn exams(projects: &[Project]) -> Vec<Row> {
    let rows = (1..).zip(HINTS).map(|(number, (name, _))| Row {
        chapter: EXAM_CHAPTER,
        text: format!("修了課題 {number}"),
        state: state_in(projects, name),
    });
    rows.collect()
}

fn exercises(answers: &Answers) -> Result<Vec<Row>> {
    let catalog = &answers.catalog;
    let mut rows = Vec::new();
    for key in &catalog.keys {
        let label = catalog.kind(key).label;
        // 書式の幅は文字の数なので、2 桁を占める全角の分だけ減らす。
        let width = 7 - label.chars().filter(|it| !it.is_ascii()).count();
        let text = format!("演習 {:6}{label:width$}{}", catalog.number(key), catalog.title(key)?);
        rows.push(Row { chapter: catalog.chapter(key), text, state: answers.state(key)? });
    }
    Ok(rows)
}

/// いちばん進んだプロジェクトで、次に進めるステップを知らせる。
fn tell_next_step(projects: &[Project]) {
    let Some(Project { place, .. }) = projects.iter().max_by_key(|it| it.furthest) else {
        say("ステップは、cargo track new ../my-lock --lang python のように始める。");
        return;
    };
    let mut steps = (1..=STEPS.len()).map(|step| step.to_string());
    if let Some(step) = steps.find(|step| state_in(projects, step) != State::Solved) {
        say(&format!("次のステップは、{place} で cargo judge {step} を実行する。"));
    }
}
