//! `cargo judge` などのコマンド。読者のコードをビルドして、判定にかける。

mod adapter;
mod catch_up;
mod project;
mod redis;

use std::env;
use std::process::{Command, ExitCode};

use project::{Outcome, Project};
use track::judge::relay::{self, Verdict};
use track::judge::{self, Clock, LAST, STEPS, Subject};
use track::{Program, Reply, shell};

const USAGE: &str = "使い方:
  cargo judge [ステップ] [--watch]   ステップ 1 から順に判定する。--watch は、保存のたびに繰り返す
  cargo accident ステップ            そのステップの事故を、本物のプロセスで起こす
  cargo hint ステップ [2]            1 つ目か、2 つ目のヒントを見る
  cargo catch-up ステップ            そのステップまでを解答で済ませる。元のファイルは attic に残る
  cargo explore [故障の数]           故障の入れ方を、すべて試す
  cargo finish [シード]              故障の中で 30 件の注文を処理し、帳簿を突き合わせる
ステップは 1 から 10 で、省くと 9 までを判定する。ほかの言語で書く方法は、README.md にある。";
/// Redis に載せ替えるステップ。lockcheck が判定する。
const REDIS: u8 = LAST + 1;

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let end = arguments.iter().position(|word| word == "--").unwrap_or(arguments.len());
    let command = arguments.get(end + 1..).unwrap_or_default().to_vec();
    let words: Vec<&str> = arguments[..end].iter().map(String::as_str).collect();
    if let Some(code) = relay::serve(&Subject::Command(command.clone()), &words) {
        return code;
    }
    let outcome = match words[..] {
        ["adapter", ref script @ ..] => adapter::run(script.first().map(AsRef::as_ref)),
        ["on-redis"] => on_redis(&command),
        _ => Project::here(command).and_then(|project| run(&project, &words)),
    };
    match outcome {
        Ok(true) => return ExitCode::SUCCESS,
        Ok(false) => {}
        Err(error) => eprintln!("{error}"),
    }
    ExitCode::FAILURE
}

fn run(project: &Project, words: &[&str]) -> Outcome<bool> {
    let step =
        |word: &str| word.parse().ok().filter(|step| (1..=REDIS).contains(step)).ok_or(USAGE);
    match *words {
        ["judge"] => judge(project, LAST),
        ["judge", "--watch"] => project.watch(|| judge(project, LAST)),
        ["judge", last] => judge(project, step(last)?),
        ["judge", last, "--watch"] | ["judge", "--watch", last] => {
            step(last).map(|last| project.watch(|| judge(project, last)))?
        }
        ["accident", number] => accident(project, step(number)?),
        ["hint", number] => hint(step(number)?, 0),
        ["hint", number, "2"] => hint(step(number)?, 1),
        ["catch-up", number] => catch_up::run(project, step(number)?),
        ["explore"] => explore(project, if project.foreign.is_empty() { "2" } else { "1" }),
        ["explore", bound @ ("0" | "1" | "2" | "3")] => explore(project, bound),
        ["explore", _] => Err("故障の数は、0 から 3 で指定する。".into()),
        ["finish"] => finish(project, 1),
        ["finish", seed] => finish(project, seed.parse().map_err(|_| USAGE)?),
        _ => Err(USAGE.into()),
    }
}

/// 判定の起動した `command` がロックサーバーなら Redis に替え、ストアとワーカーならそのまま動かす。
fn on_redis(command: &[String]) -> Outcome<bool> {
    let words: Vec<&str> = command.iter().map(String::as_str).collect();
    if let [.., "lockd", directory, ttl] = words[..] {
        let store = |_| -> track::Handler { Box::new(|_, _| Reply::Error) };
        let program = Program { lock: redis::start, store, worker: |_, _, _| {} };
        return shell::run(program, &["lockd", directory, ttl]).map(|()| true);
    }
    Ok(Command::new(words.first().ok_or(USAGE)?).args(&words[1..]).status()?.success())
}

fn has_clean_card(project: &Project) -> Outcome<bool> {
    let mut lockcheck = Command::new("lockcheck");
    lockcheck
        .args(["run", "--server", "redis", "--", &project.track, "adapter"])
        .arg(project.script());
    let missing = "lockcheck がない。本のフォルダーで cargo install --path crates/tools/lockcheck --locked を実行する。";
    Ok(lockcheck.status().map_err(|_| missing)?.success())
}

fn judge(project: &Project, last: u8) -> Outcome<bool> {
    project.build(true)?;
    let mut unsaid = (1..).zip(STEPS).peekable();
    let mut reach = |current: u8| {
        while let Some((step, (title, _))) = unsaid.next_if(|(step, _)| *step < current) {
            println!("✓ ステップ {step}: {title}");
        }
    };
    let (mut failed, mut report) = project.judge(last.min(LAST), &mut reach)?;
    if failed.is_none() && last == REDIS {
        reach(REDIS);
        report = redis::wrong_reply(&project.script())?.unwrap_or_default();
        failed = (!has_clean_card(project)? || !report.is_empty()).then_some(REDIS);
    }
    reach(failed.unwrap_or(last + 1));
    // 本の側の、進み具合の一覧が読む。
    let passed = failed.map_or(last, |step| step - 1).to_string();
    std::fs::write(project.root.join(".cargo/passed"), passed)?;
    let Some(step) = failed else { return Ok(true) };
    let (title, page) = STEPS[usize::from(step - 1)];
    println!("✗ ステップ {step}: {title}");
    println!("{report}\n仕様は本の {page}.html#build に、ヒントは cargo hint {step} にある。");
    Ok(false)
}

fn accident(project: &Project, step: u8) -> Outcome<bool> {
    project.build(true)?;
    let mut command = project.command();
    if step == REDIS {
        command.splice(..0, [&project.track, "on-redis", "--"].map(str::to_owned));
    }
    // 本のプログラムがあれば任せる。同じ事故を起こして、本と同じ図も描く。
    if let Some(mut book) = project.book().map(Command::new) {
        book.args(["track", "accident", &step.to_string(), "--"]).args(&command);
        if let Ok(status) = book.status() {
            return Ok(status.success());
        }
    }
    let story = judge::accident(&Subject::Command(command), step, Clock::Real);
    print!("{}", story.report());
    Ok(story.harm.is_none())
}

fn hint(step: u8, index: usize) -> Outcome<bool> {
    let prefix = format!("{step} ");
    let mut hints = include_str!("hints.txt").lines().filter_map(|line| line.strip_prefix(&prefix));
    println!("{}\n", hints.nth(index).ok_or(USAGE)?);
    match index {
        0 => println!("次のヒントは、cargo hint {step} 2 で見られる。"),
        _ => println!("解答は track/solutions/{step} にある。"),
    }
    Ok(true)
}

fn explore(project: &Project, bound: &str) -> Outcome<bool> {
    project.build(true)?;
    println!("故障を {bound} つまで入れる実行を、すべて試す。");
    let (verdict, report) = project.relay(&["explore", bound], &mut drop)?;
    print!("{report}");
    if let Verdict::Aborted(_) = verdict {
        println!("✗ プログラムが異常終了したか、応答しなくなった。先に、cargo judge を通す。");
    }
    Ok(verdict == Verdict::Passed)
}

fn finish(project: &Project, seed: u64) -> Outcome<bool> {
    project.build(true)?;
    println!("シード {seed} で始める。20 秒あまりかかる。");
    let story = judge::finish(&Subject::Command(project.command()), seed, Clock::Real);
    print!("{}", story.summary());
    if story.harm.is_some() {
        println!("長い実行から原因を探すより、cargo explore で短い例を探すほうが早い。");
    }
    Ok(story.harm.is_none())
}
