//! `--watch`。プロジェクトのファイルの更新時刻を調べ、保存のたびに判定し直す。

use std::path::Path;
use std::time::{Duration, SystemTime};
use std::{fs, thread};

use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::terminal::{Choice, Choices, bar, clear, remedy, say};

use crate::project::{Project, Result};
use crate::{cache, hints, judge_command};

/// 保存を調べる間隔。
const POLL: Duration = Duration::from_millis(100);
/// プログラムやエディターが書くので、保存とはみなさないもの。
const GENERATED: [&str; 7] =
    ["target", "data", "attic", "node_modules", "__pycache__", "Cargo.lock", "accident.html"];

/// 保存のたびにステップ `number` を判定する。次のステップへは、読者が選んだときに進む。
pub(crate) fn run(project: &Project, mut number: usize) -> Result<bool> {
    let choices = Choices::listen();
    loop {
        // 判定している間の保存も見逃さないよう、時刻は判定の前に控える。
        let seen = last_change(Path::new("."));
        let is_passed = judge(project, number);
        let has_next = is_passed && number.max(cache::furthest()) < LAST_PROGRAM_STEP;
        choices.offer(has_next);
        // 画面と一緒に「次は解答」の予告も消えたので、ヒントは初めから見せる。
        let mut hinted = 0;
        let moves_on = loop {
            match wait(&choices, seen) {
                // 選べないのなら、初めて通ったあとの保存を、次のステップのものとみなす。
                None => break has_next && !choices.is_open() && number == cache::furthest(),
                Some(Choice::Next) if has_next => break true,
                Some(Choice::Next) if !is_passed && number < LAST_PROGRAM_STEP => say(&format!(
                    "まだ合格していない。飛ばすなら、cargo catch-up {number} で解答を入れる。"
                )),
                Some(Choice::Quit) => return Ok(true),
                Some(Choice::Hint) => {
                    hinted = hinted % hints::STAGES + 1;
                    hints::show(project, &number.to_string(), hinted, "h")?;
                }
                Some(Choice::Next | Choice::Other) => {}
            }
            choices.offer(has_next);
        };
        if moves_on {
            number = cache::current();
        }
    }
}

/// 画面を消して判定し、進み具合を見せる。
fn judge(project: &Project, number: usize) -> bool {
    clear();
    say(&format!("== ステップ {number}\n"));
    let is_passed = judge_command::judge(project, number).unwrap_or_else(|error| {
        let remedy = remedy(&error.to_string()).unwrap_or("上のエラーを直す。");
        say(&format!("{error}\n\n✗ 判定できない。{remedy}"));
        false
    });
    let total = STEPS.len();
    let done = (1..=total).filter(|it| cache::has_passed(&it.to_string())).count();
    let title = STEPS[number - 1].title;
    say(&format!("\n{} {done}/{total}  ステップ {number}: {title}", bar(done, total)));
    is_passed
}

/// 読者が選ぶのを待つ。先に `seen` より新しい保存があれば、`None` を返す。
fn wait(choices: &Choices, seen: Option<SystemTime>) -> Option<Choice> {
    loop {
        let choice = choices.poll();
        if choice.is_some() || last_change(Path::new(".")) != seen {
            return choice;
        }
        thread::sleep(POLL);
    }
}

/// `directory` の下のファイルが、最後に保存された時刻。
fn last_change(directory: &Path) -> Option<SystemTime> {
    // 調べている間に消えたものなど、読めないものは数えない。
    fs::read_dir(directory).ok()?.flatten().filter_map(saved_at).max()
}

/// `entry` が最後に保存された時刻。隠しファイルと、[`GENERATED`] のものは数えない。
fn saved_at(entry: fs::DirEntry) -> Option<SystemTime> {
    let name = entry.file_name().into_string().ok()?;
    if name.starts_with(['.', '#']) || GENERATED.contains(&name.as_str()) {
        return None;
    }
    let metadata = entry.metadata().ok()?;
    if metadata.is_dir() { last_change(&entry.path()) } else { metadata.modified().ok() }
}
