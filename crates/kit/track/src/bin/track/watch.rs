//! `--watch`。プロジェクトのファイルを調べ続け、保存のたびに判定し直す。

use std::thread;
use std::time::{Duration, SystemTime};

use track::judge::{LAST_PROGRAM_STEP, STEPS};
use track::process::Backend;
use track::terminal::{Choice, Choices, bar, clear, remedy, say};

use crate::project::{Project, Result};
use crate::{cache, digest, hints, judge_command, server_steps};

/// 保存を調べる間隔。
const POLL: Duration = Duration::from_millis(100);

/// 保存のたびにステップ `number` を判定する。次のステップへは、読者が選んだときに進む。
pub(crate) fn run(project: &Project, mut number: usize) -> Result<bool> {
    let choices = Choices::listen();
    loop {
        // 判定している間の保存も見逃さないよう、判定の前に控える。
        let seen = snapshot(project);
        let is_passed = judge(project, number);
        let has_next = is_passed && number.max(cache::furthest()) < LAST_PROGRAM_STEP;
        choices.offer(has_next);
        // 画面と一緒に「次は解答」の予告も消えたので、ヒントは初めから見せる。
        let mut hinted = 0;
        let moves_on = loop {
            match wait(project, &choices, &seen) {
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

/// 読者が選ぶのを待つ。先にファイルが `seen` から変われば、`None` を返す。
fn wait(project: &Project, choices: &Choices, seen: &Snapshot) -> Option<Choice> {
    loop {
        let choice = choices.poll();
        if choice.is_some() || snapshot(project) != *seen {
            return choice;
        }
        thread::sleep(POLL);
    }
}

/// ソースの中身のハッシュ値と、それぞれの更新時刻。
/// 時刻を変えないコピーは中身で、中身を変えない保存は時刻で分かる。
type Snapshot = (u64, Vec<Option<SystemTime>>);

fn snapshot(project: &Project) -> Snapshot {
    let mut files = digest::sources();
    files.extend([Backend::Redis, Backend::Postgres].map(|it| server_steps::file(project, it)));
    let contents = digest::of(&files);
    // ひな型のない言語では、どれがソースなのかが分からない。
    if !project.custom.is_empty() {
        files = digest::files();
    }
    (contents, files.iter().map(|it| it.metadata().ok()?.modified().ok()).collect())
}
