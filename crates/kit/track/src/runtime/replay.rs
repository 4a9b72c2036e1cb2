//! 不合格になった実行を書き留め、それだけを繰り返す。
//!
//! 書き留めるのは、手ではなく、読者のコードに渡した入力と、時系列の行である。
//! 繰り返すときは、入力を 1 つずつ渡しては行を知らせるので、読者の出力が、起きた順にその間に並ぶ。
//!
//! ファイルの 1 行は、親プロセスへの 1 つの知らせで、欄をタブで区切る。
//!
//! - `feed 受け手 入力 出力`: 受け手に入力を渡す。入力の改行は、`;` にしてある
//! - `event クライアント 行`: 時系列の行。クライアントは、ワーカーの呼び出しのときにだけ書く
//! - `blame`: 直前の行のワーカーが誤った
//! - `stuck`: 直前の行のワーカーが、注文を終えなかった
//! - `say 文`: 題か、矢印か結末の文

use std::cell::RefCell;
use std::collections::HashMap;
use std::fs;
use std::net::SocketAddr;
use std::rc::Rc;

use crate::api::io::Call;
use crate::api::protocol::Ms;
use crate::engine::{
    Delivery, Event, EventKind, Input, Instance, Move, Output, Run, Subject, seconds,
};
use crate::judge::Verdict;
use crate::process::{Attached, encode_input, parse_input};
use crate::runtime::call_site::MARK;

/// 最後に不合格になった実行を書き留めるファイル。
pub const FAILED_RUN: &str = ".judge/failed-run";
/// どのリース期間よりも長い待ち。単位を取り違えたのだとみなす。
const LONG_SLEEP: Ms = 100_000;

/// 読者のコードに渡した入力と、返った出力。
type RecordedCall = (Input, Output);

/// 親プロセスに知らせる。
pub(crate) fn tell(kind: &str, text: &str) {
    // 改行のない print! の出力を次の実行に持ち越さないように、標準出力に書く。
    println!("{MARK}{kind} {text}");
}

/// `verdict` の実行を、[`FAILED_RUN`] の形に書く。
pub(crate) fn record(subject: &dyn Subject, verdict: &Verdict) -> String {
    let trace = &verdict.trace;
    let recorder = Recorder { inner: subject, fed: Rc::default() };
    let mut run = Run::new(&recorder, trace.setup, &trace.jobs);
    let mut text = format!("say {}\nsay \n", trace.title.replace('\n', "\nsay "));
    text.extend(recorder.fed.take().iter().map(|fed| feed_line("", fed)));
    for chosen in &trace.moves {
        let first = run.events().len();
        if first >= trace.events.len() {
            break;
        }
        run.play(*chosen);
        let worker = match chosen {
            Move::Start(client, _) | Move::Call(client, _) => client.label(),
            _ => "",
        };

        // サーバーの出力は、その応答の行より先に見せる。エラーは、応答のない行のあとに見せる。
        let (before, after): (Vec<RecordedCall>, _) = recorder
            .fed
            .take()
            .into_iter()
            .partition(|fed| matches!(fed, (Input::Request { .. }, Output::Reply { .. })));
        text.extend(before.iter().map(|fed| feed_line(worker, fed)));
        for (index, event) in run.events().iter().enumerate().skip(first) {
            // 初めて届いた注文は、題に書いてある。
            let is_first = || run.events()[..index].iter().all(|it| it.order != event.order);
            if event.what != EventKind::Started || !is_first() {
                text += &event_lines(verdict, index, event);
            }
        }
        text.extend(after.iter().map(|fed| feed_line(worker, fed)));
    }
    text.extend(verdict.ending().map(|ending| format!("say {}\n", ending.replace('\n', "\nsay "))));
    text
}

/// `fed` の行。`worker` は、受け手がワーカーのときの呼び名である。
fn feed_line(worker: &str, (input, output): &RecordedCall) -> String {
    let is_server = matches!(input, Input::Boot { .. } | Input::Request { .. });
    let recipient = if is_server { input.recipient() } else { worker };
    let input = encode_input(input).replace('\n', ";");
    format!("feed {recipient}\t{input}\t{}\n", output.gist())
}

/// `index` 番目の出来事 `event` の行と、それを指す矢印の行。
fn event_lines(verdict: &Verdict, index: usize, event: &Event) -> String {
    // 滞っていたリクエストが届くころには、ワーカーは先へ進んでいる。
    let is_call = event.exchange().is_some_and(|it| it.delivery != Delivery::Landed);
    let is_stuck = event.what == EventKind::Overdue && verdict.flaw.is_none();
    let client = if is_call || is_stuck { event.client.label() } else { "" };
    let mut lines = format!("event {client}\t{event}\n");
    if is_stuck {
        lines += "stuck \n";
    }
    if let Some((_, sentence)) = verdict.flaw.as_ref().filter(|(at, _)| *at == index) {
        lines += &format!("say {:16}↑ {sentence}\n", "");
        if !verdict.blames_server {
            lines += "blame \n";
        }
    }
    lines
}

/// 入力と出力を控えながら、`inner` を動かす。
struct Recorder<T> {
    inner: T,
    fed: Rc<RefCell<Vec<RecordedCall>>>,
}

impl Subject for Recorder<&dyn Subject> {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        Ok(Box::new(Recorder { inner: self.inner.instance(first)?, fed: self.fed.clone() }))
    }
}

impl Instance for Recorder<Box<dyn Instance>> {
    fn feed(&mut self, input: &Input) -> Output {
        let output = self.inner.feed(input);
        self.fed.borrow_mut().push((input.clone(), output.clone()));
        output
    }
}

/// 別のプロセスで `play` する。
/// `address` があれば、そこで待ち受けているものを、なければ `command` で起動したものを使う。
pub fn play_remote(command: &[String], address: Option<SocketAddr>) {
    match Attached::new(command, address) {
        Ok(subject) => play(&subject),
        Err(sentence) => tell("say", &sentence),
    }
}

/// 書き留めた実行を `subject` で繰り返す。最後まで同じに動けば、`same` を知らせる。
pub(crate) fn play(subject: &dyn Subject) {
    match repeat(subject) {
        Ok(()) => tell("same", ""),
        Err(sentence) => tell("say", &sentence),
    }
}

/// エラーは、繰り返せないわけを述べる文である。
fn repeat(subject: &dyn Subject) -> Result<(), String> {
    let missing = "繰り返す実行がない。ステップ 9 までは、不合格になると実行が残る。\
        ステップ 10、11 と修了課題 1 は、もう一度判定して確かめる。";
    let text = fs::read_to_string(FAILED_RUN).map_err(|_| missing)?;
    let mut running = HashMap::new();
    for line in text.lines() {
        let (kind, rest) = line.split_once(' ').ok_or(missing)?;
        let ("feed", &[recipient, input, before]) =
            (kind, &rest.split('\t').collect::<Vec<_>>()[..])
        else {
            tell(kind, rest);
            continue;
        };
        let input = parse_input(&mut input.split(';').map(str::to_owned)).map_err(|_| missing)?;
        tell("feed", recipient);
        if matches!(input, Input::Boot { .. } | Input::Start { .. }) {
            running.insert(recipient, subject.instance(&input)?);
        }
        let output = running.get_mut(recipient).ok_or(missing)?.feed(&input);
        remark_on(&output);
        let now = output.gist();
        if now != before {
            return Err(format!(
                "ここで、{recipient}の動きが「{before}」から「{now}」に変わった。\
                 この先は、cargo judge で確かめる。"
            ));
        }
    }
    Ok(())
}

/// `output` に、時系列からは分からないことがあれば知らせる。
fn remark_on(output: &Output) {
    match output {
        Output::Failed(_) => tell("broke", ""),
        Output::Call(Call::Sleep(duration @ LONG_SLEEP..)) => {
            let duration = seconds(*duration);
            tell("slip", &format!("{duration} 秒も待っている。時間の単位は、ミリ秒である。"));
        }
        _ => {}
    }
}
