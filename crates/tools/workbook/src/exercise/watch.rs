//! `exercise --watch`。保存のたびに判定し、次の演習へは、読者が選んだときに進む。

use std::time::Duration;

use anyhow::Result;
use track::terminal::{Choice, Choices, bar, clear};

use super::answers::{Answers, State};
use super::judge::Outcome;
use super::saves::{INTERVAL, Saves, Watched};
use super::{attempt, hint, next_exercise};
use crate::system::terminal::{complain, say};

/// `first` から始めて、どの演習の保存にも応じる。
pub(super) async fn run(answers: &Answers, first: &str, limit: Duration) -> Result<()> {
    let keys = &answers.catalog.keys;
    let mut files = Vec::new();
    for key in keys {
        files.push(Watched { path: answers.path(key), original: answers.catalog.starter(key)? });
    }
    let mut saves = Saves::watch(files);
    let choices = Choices::listen();

    let mut current = Some(first);
    while let Some(key) = current {
        // 判定の途中で保存されたら、それをやめて、新しい中身を判定する。
        current = tokio::select! {
            chosen = judge_and_ask(answers, key, limit, &choices) => chosen?,
            saved = saves.next() => {
                let saved: Vec<&str> = saved.iter().map(|number| keys[*number].as_str()).collect();
                if saved.contains(&key) { Some(key) } else { saved.first().copied() }
            }
        };
    }
    Ok(())
}

/// 画面を消して `key` を判定し、読者の選んだ次の演習を返す。終わるなら `None`。
async fn judge_and_ask<'a>(
    answers: &'a Answers,
    key: &str,
    limit: Duration,
    choices: &Choices,
) -> Result<Option<&'a str>> {
    clear();
    let outcome = attempt(answers, key, limit).await.inspect_err(complain);
    let is_passed = matches!(outcome, Ok(Outcome::Passed));
    let next = answers.next()?.filter(|_| is_passed);
    match next {
        Some(next) if choices.is_open() => {
            say(&format!("次は、{}", answers.catalog.heading(next)?))
        }
        _ if is_passed => say(&next_exercise(answers)?),
        _ => {}
    }
    tell_progress(answers, key);

    let mut has_hinted = false;
    loop {
        choices.offer(next.is_some());
        match choice(choices).await {
            Choice::Next if is_passed => return Ok(next),
            Choice::Next => say("まだ合格していない。飛ばすなら、q で終えて、別の番号を指定する。"),
            Choice::Quit => return Ok(None),
            Choice::Hint => {
                hint(&answers.catalog, key, has_hinted, "h")?;
                has_hinted = true;
            }
            Choice::Other => {}
        }
    }
}

fn tell_progress(answers: &Answers, key: &str) {
    let keys = &answers.catalog.keys;
    let done = keys.iter().filter(|key| matches!(answers.state(key), Ok(State::Solved))).count();
    let total = keys.len();
    say(&format!("{} {done}/{total}  演習 {}", bar(done, total), answers.catalog.number(key)));
}

async fn choice(choices: &Choices) -> Choice {
    loop {
        match choices.poll() {
            Some(choice) => return choice,
            None => tokio::time::sleep(INTERVAL).await,
        }
    }
}
