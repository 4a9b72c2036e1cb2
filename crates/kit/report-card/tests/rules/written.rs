//! 手で書いた履歴を読む。
//!
//! `basic lease lost late=100: A acquire 0-10 yes #7; A pause 20-900; restart 30-40; end 2000` のように、筋書き、
//! ロックの種類、申告を書き、コロンのあとに出来事を並べる。時刻はミリ秒で、答えのないリクエストには応答がない。
//! TTL は 1000 なので、リースが確実に続くのは 988、セッションの限度は 2000、待つ上限は 5000 である。

use report_card::protocol::{Op, Ready, Reply};
use report_card::{Client, Event, History, Operation, Outcome, Run, Subject};
use serde::de::DeserializeOwned;

pub const MS: u64 = 1000;
/// 幅 360 px の画面の、本文の幅。chart のテストと同じく、線の太さの 1 px は許す。
const NARROW: u32 = 324;

fn named<T: DeserializeOwned>(name: &str) -> T {
    serde_json::from_value(name.into()).unwrap()
}

pub fn run(text: &str) -> Run {
    let (head, events) = text.split_once(':').unwrap();
    let head: Vec<&str> = head.split_whitespace().collect();
    let mut run = Run::new(named(head[0]), Ready::new(named(head[1]), 1000));
    for word in &head[2..] {
        match word.split_once('=') {
            Some(("early", value)) => run.ready.early_ms = value.parse().unwrap(),
            Some(("late", value)) => run.ready.late_ms = value.parse().unwrap(),
            _ => run.ready.can.push(named(word)),
        }
    }
    for line in events.split(';').map(str::trim).filter(|line| !line.is_empty()) {
        match line.strip_prefix("end ") {
            Some(time) => run.ended = time.parse::<u64>().unwrap() * MS,
            None => {
                let Operation { called, completed, event, .. } = operation(line);
                run.record(called, completed, event);
            }
        }
    }
    run
}

/// 先頭の `~` は読み飛ばす。
pub fn operation(line: &str) -> Operation {
    let mut words: Vec<&str> =
        line.trim_start_matches([' ', '\n', '~']).split_whitespace().collect();
    let client = Client::ALL.into_iter().find(|it| it.to_string() == words[0]);
    words.drain(..usize::from(client.is_some()));
    let (called, completed) = words[1].split_once('-').unwrap_or((words[1], words[1]));
    let [called, completed] = [called, completed].map(|it| it.parse::<u64>().unwrap() * MS);
    let event = match (client, words[0]) {
        (None, "restart") => Event::Restart,
        (None, "failover") => Event::Failover,
        (None, "stall") => Event::Stall,
        (None, _) => panic!("{line} を読めない"),
        (Some(client), verb) => event(client, verb, &words[2..]),
    };
    Operation { called, completed, event, observed: () }
}

fn event(client: Client, verb: &str, rest: &[&str]) -> Event {
    let after = |prefix: &str| rest.iter().find_map(|word| word.strip_prefix(prefix));
    let value = after("=").map(|it| it.parse().unwrap());
    let op = match verb {
        "acquire" => Op::Acquire { wait_ms: after("wait=").map_or(0, |it| it.parse().unwrap()) },
        "release" => Op::Release,
        "renew" => Op::Renew,
        "check" => Op::Check,
        "read" => Op::Read,
        "write" => Op::Write { value: value.unwrap() },
        "cancel" => Op::Cancel { of: 1 },
        "lost" => return Event::Lost { client },
        "exited" => return Event::Exited { client, output: rest.join(" ") },
        fault => return Event::Fault { client, fault: named(fault), request: rest.join(" ") },
    };
    let reply = rest.iter().find(|it| ["yes", "no", "unknown"].contains(it)).map(|r| Reply {
        r: named(r),
        token: after("#").unwrap_or_default().to_owned(),
        value,
        msg: after("msg=").unwrap_or_default().to_owned(),
    });
    Event::Request { client, op, reply }
}

pub fn history(runs: Vec<Run>) -> History {
    let subject = Subject {
        ready: Ready { library: "my-lock 1.0".to_owned(), ..runs[0].ready.clone() },
        server: "Redis 7.0.15".to_owned(),
        persistence: "永続化なし".to_owned(),
        date: "2026-12-26".to_owned(),
        subcommand: "run".to_owned(),
        arguments: "--server redis -- ./adapter".to_owned(),
    };
    History { subject, runs }
}

/// 見つけたことがあれば、その時系列は描けて、狭い画面に収まる。
#[track_caller]
pub fn assert_drawable(outcome: &Outcome) {
    let Some(timeline) = outcome.timeline() else { return assert_eq!(outcome.finding, None) };
    timeline.check().unwrap();
    let svg = timeline.vertical();
    let width: u32 =
        svg.split(" width=\"").nth(1).unwrap().split('"').next().unwrap().parse().unwrap();
    assert!(width <= NARROW + 1, "幅が {width} ある\n{}", timeline.text());
}
