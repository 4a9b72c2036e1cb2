//! 起動したサーバーかワーカーを、1 つの入力に 1 つの出力を返すものとして扱う。

use std::panic::{self, AssertUnwindSafe};
use std::rc::Rc;
use std::task::{Context, Waker};

use super::cause::Failure;
use crate::api::disk::{Disk, Operation, Record};
use crate::api::io::{Call, Io, Mailbox, Order};
use crate::api::program::{Handler, Program, Task};
use crate::api::protocol::{Ms, Name, Reply, Request, Role};

/// サーバーかワーカーへの入力。最初の入力は、`Boot` か `Start` である。
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum Input {
    /// ディスクに `records` が残っている状態から、サーバーを起動する
    Boot { role: Role, ttl: Ms, records: Vec<Record> },
    /// サーバーの時計で `now` に、リクエストが届く
    Request { now: Ms, request: Request },
    /// ワーカーに注文を渡す
    Start { name: Name, order: Order },
    /// ワーカーの呼び出しに答える。`None` はタイムアウトである
    Answer(Option<Reply>),
}

impl Input {
    /// この入力を受けるものの、文の中での呼び名。
    pub fn recipient(&self) -> &'static str {
        match self {
            Input::Boot { role, .. } => role.label(),
            Input::Request { request, .. } => request.role().label(),
            Input::Start { .. } | Input::Answer(_) => "ワーカー",
        }
    }
}

/// 入力を受けた結果。
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Output {
    /// サーバーが、ディスクを `operations` のとおりに操作してから応答した。
    /// 起動への応答は `OK` である。
    Reply { reply: Reply, operations: Vec<Operation> },
    /// ワーカーが、呼び出しの答えを待っている
    Call(Call),
    /// ワーカーが注文を終えた
    Done,
    /// 続けられない。わけを述べる文を持つ
    Failed(Failure),
}

impl Output {
    /// 繰り返しても同じでなければならないところを、読者に見せる形にする。
    pub(crate) fn gist(&self) -> String {
        match self {
            Output::Reply { reply, .. } => reply.to_string(),
            Output::Call(call) => call.to_string(),
            Output::Done => "注文の終わり".to_owned(),
            Output::Failed(_) => "エラー".to_owned(),
        }
    }
}

/// 動かすプログラム。同じプロセスの中の [`Program`] でも、別のプロセスでも、
/// エンジンからは同じに見える。
pub trait Subject {
    /// `first` を最初の入力として受けるものを、1 つ用意する。
    ///
    /// # Errors
    ///
    /// 起動できない。エラーは、読者に見せる文である。
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String>;

    /// いまの判定が、およそ `percent` パーセントまで進んだ。
    fn progress(&self, _percent: usize) {}

    /// 別のプロセスで動くか。
    /// そうなら、応答しなくなった実行は、繰り返すたびにタイムアウトを待つことになる。
    fn is_remote(&self) -> bool {
        false
    }

    /// 起動から始まる入力の列 `inputs` が、これから届きそうだと知らせる。
    /// 別のプロセスなら、まとめて送って出力を覚えておけるので、往復が減る。外れても、結果は同じである。
    ///
    /// 途中でプログラムが続けられなくなったら、`false` を返す。
    /// プロセスごと止まっている場合もあるので、呼んだ側は [`Subject::restart`] からやり直す。
    fn prefetch(&self, _inputs: &[Input]) -> bool {
        true
    }

    /// `check` を実行する。別のプロセスなら、その間の出力を予想で済ませ、あとでまとめて確かめる。
    /// 予想が外れていたら、予想せずに `check` をやり直すので、最後の 1 回の結果は変わらない。
    fn with_prediction(&self, check: &mut dyn FnMut()) {
        check();
    }

    /// 同じプログラムを動かす、もう 1 つのプロセス。こちらを起動し直さずに、実行を比べられる。
    fn twin(&self) -> Option<&dyn Subject> {
        None
    }

    /// これまでの実行が残したものを、できるだけ捨てる。
    /// 別のプロセスなら、グローバル変数も初めに戻る。
    fn restart(&self) {}
}

/// 動いているサーバーかワーカー。捨てると終わる。
pub trait Instance {
    /// 入力を 1 つ渡し、次の出力まで動かす。
    fn feed(&mut self, input: &Input) -> Output;

    /// 専用のプロセスで動いていれば、シグナルを送る。
    fn signal(&mut self, _: Signal) {}

    /// このサーバーへのリクエストが滞った。
    /// 何文かに分けて処理するサーバーは、途中まで実行しておいてよい。
    fn stall(&mut self, _: Request) {}
}

/// プロセスに送るシグナル。
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Signal {
    Stop,
    Continue,
}

impl Subject for Program {
    fn instance(&self, _: &Input) -> Result<Box<dyn Instance>, String> {
        Ok(Box::new(InProcess::Unstarted(*self)))
    }
}

/// 同じプロセスの中で動く、読者のコード。
enum InProcess {
    Unstarted(Program),
    Server(Handler, Disk),
    Worker(Task, Rc<Mailbox>),
}

impl Instance for InProcess {
    fn feed(&mut self, input: &Input) -> Output {
        // 読者のコードのパニックで判定ごと止まらないよう、失敗の出力に変える。
        let result = panic::catch_unwind(AssertUnwindSafe(|| self.run(input)));
        result.unwrap_or_else(|_| {
            Output::Failed(format!("{}がパニックした。", input.recipient()).into())
        })
    }
}

impl InProcess {
    /// `input` を処理する。最初の入力で、サーバーかワーカーのどちらかになる。
    fn run(&mut self, input: &Input) -> Output {
        match (&mut *self, input) {
            (InProcess::Unstarted(program), Input::Boot { role, ttl, records }) => {
                let disk = Disk::holding(records.clone());
                let handler = program.start(*role, *ttl, disk.clone());
                // 起動の途中のディスクの操作は、起動への応答に添える。
                let operations = disk.take_operations();
                *self = InProcess::Server(handler, disk);
                Output::Reply { reply: Reply::Ok, operations }
            }
            (InProcess::Server(handler, disk), Input::Request { now, request }) => {
                let reply = handler(*now, *request);
                Output::Reply { reply, operations: disk.take_operations() }
            }
            (InProcess::Unstarted(program), Input::Start { name, order }) => {
                let mailbox = Rc::new(Mailbox::default());
                let mut task = (program.worker)(Io(mailbox.clone()), *name, *order);
                let output = resume(&mut task, &mailbox);
                *self = InProcess::Worker(task, mailbox);
                output
            }
            (InProcess::Worker(task, mailbox), Input::Answer(answer)) => {
                // 答えを置いてから動かすと、止まっていた `.await` がそれを受け取る。
                mailbox.answer.set(Some(*answer));
                resume(task, mailbox)
            }
            _ => {
                Output::Failed(format!("{}に、順序の違う入力が届いた。", input.recipient()).into())
            }
        }
    }
}

/// ワーカーを、答えのない次の `.await` まで動かす。
fn resume(task: &mut Task, mailbox: &Mailbox) -> Output {
    // いつ動かすかはエンジンが決めるので、ウェイカーは何もしなくてよい。
    let mut context = Context::from_waker(Waker::noop());
    if task.as_mut().poll(&mut context).is_ready() {
        return Output::Done;
    }
    // io の操作で止まったのなら、その呼び出しが置いてある。
    match mailbox.call.take() {
        Some(call) => Output::Call(call),
        None => Output::Failed(
            "ワーカーが、io の操作ではないものを .await している。".to_owned().into(),
        ),
    }
}
