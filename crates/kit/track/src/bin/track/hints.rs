//! `cargo hint`。問い、考え方、コードの形の順に、1 つずつ見せる。

use track::judge::{LAST_PROGRAM_STEP, STEPS, exam};
use track::language::RUST;
use track::terminal::say;

use crate::project::{Project, Result, SOLUTIONS};
use crate::{catch_up, step_number};

/// 1 つの問題のヒントの数。
pub(crate) const STAGES: usize = 3;

/// ステップか修了課題 `name` の、`nth` 番目のヒントを見せる。`again` は、次を見るために打つものである。
pub(crate) fn show(project: &Project, name: &str, nth: usize, again: &str) -> Result<()> {
    let (task, hints) = match exam::HINTS.iter().position(|(exam, _)| *exam == name) {
        Some(index) => (format!("修了課題 {}", index + 1), exam::HINTS[index].1),
        None => (format!("ステップ {name}"), STEPS[step_number(name)? - 1].hints),
    };
    // 最後のヒントは Rust の形で書いてあるので、ほかの言語では、その言語の解答の変更を見せる。
    let diffed = name
        .parse()
        .ok()
        .filter(|it| *it <= LAST_PROGRAM_STEP && *project.sources.language != RUST);
    match diffed {
        Some(step) if nth == STAGES => catch_up::show_change(project, step),
        _ => say(&format!("{task} のヒント {nth}: {}\n", hints[nth - 1])),
    }
    say(&match nth {
        1 => format!("次のヒントは、{again} で見られる。"),
        2 if diffed.is_some() => format!("次は解答そのものである。見るなら {again} と打つ。"),
        2 => format!("次のヒントは、ほぼ解答である。見るなら {again} と打つ。"),
        _ => format!("{task} の解答は {SOLUTIONS}/{name} にある。"),
    });
    Ok(())
}
