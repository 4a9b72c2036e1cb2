//! `cargo judge`。いま書いているステップを判定し、次にすることを知らせる。

use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::runtime::supervisor::ProgressEvent;
use track::terminal::say;

use crate::project::{FailedStep, Project, Result, read_text, show};
use crate::{cache, catch_up, diagnostics, next_action, server_steps};

/// 番号を省いたときに判定するステップ。確かめ直しを途中で止められていれば、その続きをする。
pub(crate) fn pending(project: &Project) -> usize {
    let furthest = cache::furthest().min(LAST_PROGRAM_STEP);
    if project.is_cut_short(furthest) { furthest } else { cache::current() }
}

/// ステップ `number` を判定する。
pub(crate) fn judge(project: &Project, number: usize) -> Result<bool> {
    cache::set_task(Some(&number.to_string()))?;
    let is_passed = if number <= LAST_PROGRAM_STEP {
        judge_program(project, number)?
    } else {
        judge_server_step(project, number)?
    };
    // 続けて次のステップを判定すると、その不合格が、次の章の答えを明かしてしまう。
    if is_passed {
        cache::set_task(None)?;
        say(&format!("✓ 合格。{}", next_action::after_step(number)));
    }
    Ok(is_passed)
}

/// ステップ `last` と、その前のステップを判定する。
fn judge_program(project: &Project, last: usize) -> Result<bool> {
    project.build()?;
    let before = cache::furthest();
    // 前のステップを壊したと分かっていれば、読者が直しているのは、そのステップである。
    let first = cache::failing().filter(|it| (1..last).contains(it) && *it <= before);
    let failure = project.judge(first.unwrap_or(last), last, &|progress_event| {
        if matches!(progress_event, ProgressEvent::Passed(number) if number == last) {
            // このあとの確かめ直しは止められてもよい。書けないエラーは、終わりの控えが返す。
            let _ = cache::advance(last).and_then(|()| cache::set_task(None));
        }
        show(progress_event);
    })?;
    cache::set_failing(failure.as_ref().map(|it| it.step))?;
    let Some(FailedStep { step, report }) = failure else {
        cache::advance(last)?;
        return Ok(true);
    };

    // 前のステップを壊したのなら、`last` はまだ済んでいない。
    cache::set_furthest(before)?;
    say(&format!("✗ ステップ {step}: {}\n{report}", STEPS[step - 1].title));
    // ステップ 1 の実行は短いので、繰り返して調べるまでもない。
    if step > 1 {
        say("cargo replay は、この実行だけを、省かずに繰り返す。");
    }
    if let Some(sentence) = diagnostics::unchecked_types(&project.sources) {
        say(sentence);
    }
    let current = cache::current();
    if step <= before {
        say(&format!("ステップ {step} には、前は通っていた。そのあとの変更を見直す。"));
        // 原因は、いま書いているステップの変更にある。
        point_to(project, current.min(last));
        return Ok(false);
    }
    if step > current {
        say(&format!(
            "ステップ {current} にも、まだ通っていない。番号を省くと、そこから判定する。"
        ));
    }
    point_to(project, step);
    Ok(false)
}

/// 本物のサーバーの上のステップ `number` を判定する。
pub(crate) fn judge_server_step(project: &Project, number: usize) -> Result<bool> {
    let title = STEPS[number - 1].title;
    // 読めないファイルは、仕様やヒントを見ても直せないので、不合格と分ける。
    read_text(server_steps::file(project, STEPS[number - 1].backend))?;
    let judged = server_steps::judge(project, number)?;
    match &judged {
        Ok(tried) => say(&format!("✓ ステップ {number}: {title}\n  {tried}")),
        Err(report) => {
            cache::forget_failed_run();
            say(&format!("✗ ステップ {number}: {title}\n\n{}\n", report.trim_end()));
            point_to(project, number);
        }
    }
    Ok(judged.is_ok())
}

/// 不合格と、ステップ `number` の仕様とヒントの場所を知らせる。
fn point_to(project: &Project, number: usize) {
    let files = if number <= LAST_PROGRAM_STEP {
        catch_up::changed(project, number)
    } else {
        vec![server_steps::file(project, STEPS[number - 1].backend)]
    };
    let names = Vec::from_iter(files.iter().map(|file| file.display().to_string()));
    // 名前を替えた読者には、ないファイルを指さない。
    if files.iter().all(|file| file.exists()) {
        say(&format!("ステップ {number} で書くファイル: {}", names.join("、")));
    }
    let chapter = STEPS[number - 1].chapter;
    say(&format!(
        "✗ 不合格。仕様は第 {chapter} 章の「作る」に、ヒントは cargo hint {number} にある。"
    ));
}
