//! 1 回だけ起動したプロセスの中で、すべてのサーバーとワーカーを動かす。
//!
//! 時間の大半は、ソケットの往復にかかる。同じ入力の列には同じ出力が返るので、
//! 前に見た列には覚えている出力を返し、初めての入力が来たときに、そこまでの列をまとめて送る。
//! 先の入力を予想できる判定は、[`Subject::prefetch`] で、その出力も前もって覚えさせる。
//! [`Subject::with_prediction`] の間は、予想できる出力(`predictor.rs`)も、覚えていたものと同じように扱う。

use std::cell::{Cell, OnceCell, RefCell};
use std::env;
use std::net::SocketAddr;
use std::rc::Rc;
use std::time::{Duration, Instant};

use super::child::Process;
use super::predictor::Predictor;
use super::remote::{Connection, launch};
use crate::engine::{Failure, Input, Instance, Output, Subject, check_repeated, fingerprint};

/// 覚えておく出力の数。超えたら忘れる。ステップどうしは同じ列を多く含むので、9 つの分が収まる数にする。
const MOST_KNOWN: usize = 900_000;
/// 続けて送る入力の数。応答を読まずに送りすぎると、互いのバッファがあふれて止まる。
const BATCH: usize = 200;
/// ソースに本物の待ちがあることを、判定に伝える環境変数。応答しないとみなすまでが、長くなる。
pub const MAY_SLEEP: &str = "MY_LOCK_MAY_SLEEP";
/// そのプログラムが、1 回に待ちそうな時間。この本のリース期間である。
const LEASE: Duration = Duration::from_secs(10);
/// 予想の外れた判定を終わらせる文。その判定は捨てるので、読者には見えない。
const MISSED: &str = "予想が外れたので、判定をやり直す。";

/// 判定にかける、別のプロセスのプログラム。
pub struct SharedProcess {
    command: Vec<String>,
    /// 動いているプロセス。初めて使う前と、`restart` のあとは `None`
    host: RefCell<Option<Rc<Host>>>,
    guessing: Rc<Cell<Prediction>>,
    twin: OnceCell<Box<SharedProcess>>,
}

/// 出力を予想するか。
#[derive(Clone, Copy, PartialEq)]
enum Prediction {
    /// [`Subject::with_prediction`] の外なので、予想しない
    Off,
    On,
    /// 予想が外れた。いまの判定は捨てるので、早く終わらせる
    Missed,
    /// 前に外れたので、このプログラムでは、もう予想しない
    Abandoned,
}

/// 起動したプロセス。
struct Host {
    /// drop すると終了するので、持っておく
    _process: Process,
    address: SocketAddr,
    /// 何も動かしていない接続
    idle: RefCell<Vec<Connection>>,
    /// 入力の列のフィンガープリントと、最後の入力への出力
    known: RefCell<fingerprint::Map<Output>>,
    /// 1 つの入力への応答に、いままででいちばん長くかかった時間
    slowest: Cell<Duration>,
}

impl Host {
    /// 空いている接続。なければ、新しく開く。
    fn connect(&self) -> Result<Connection, String> {
        let idle = self.idle.borrow_mut().pop();
        idle.map_or_else(|| Connection::open(self.address), Ok)
    }

    /// 使い終えた接続を、閉じずに次のものへ回す。
    fn recycle(&self, mut connection: Connection) {
        connection.kill();
        self.idle.borrow_mut().push(connection);
    }

    /// 入力の列 `key` への出力を覚える。前にも覚えていれば、その出力を返す。
    fn remember(&self, key: u64, output: Output) -> Option<Output> {
        let mut known = self.known.borrow_mut();
        if known.len() >= MOST_KNOWN {
            known.clear();
        }
        known.insert(key, output)
    }

    /// 起動から始まる `inputs` をまとめて送り、出力を覚える。
    fn learn(&self, inputs: &[Input]) -> Result<(), Failure> {
        let mut connection = self.connect()?;
        let mut key = 0;
        for batch in inputs.chunks(BATCH) {
            for input in batch {
                connection.enqueue(input);
            }
            for input in batch {
                key = extend(key, input);
                let output = connection.receive(input)?;
                if let Some(before) = self.remember(key, output.clone()) {
                    check_repeated(input, &before, &output)?;
                }
            }
        }
        self.recycle(connection);
        Ok(())
    }
}

/// フィンガープリントが `key` の列に、`input` を続けた列のフィンガープリント。空の列は 0 とする。
fn extend(key: u64, input: &Input) -> u64 {
    fingerprint::of(&(key, input))
}

impl SharedProcess {
    /// `command` は、プログラムを起動するコマンドである。起動するのは、初めて使うときである。
    pub fn new(command: Vec<String>) -> SharedProcess {
        let guessing = Rc::new(Cell::new(Prediction::Off));
        SharedProcess { command, host: RefCell::new(None), guessing, twin: OnceCell::new() }
    }

    /// 動いているプロセス。まだなければ、起動する。
    fn host(&self) -> Result<Rc<Host>, String> {
        if let Some(host) = &*self.host.borrow() {
            return Ok(host.clone());
        }
        let (_process, address) = launch(&self.command)?;
        let slowest = Cell::new(env::var_os(MAY_SLEEP).map_or(Duration::ZERO, |_| LEASE));
        let host = Host {
            _process,
            address,
            idle: RefCell::default(),
            known: RefCell::default(),
            slowest,
        };
        let host = Rc::new(host);
        self.host.replace(Some(host.clone()));
        Ok(host)
    }
}

impl Subject for SharedProcess {
    fn instance(&self, _: &Input) -> Result<Box<dyn Instance>, String> {
        Ok(Box::new(HostedInstance {
            host: self.host()?,
            guessing: self.guessing.clone(),
            predictor: Predictor::default(),
            key: 0,
            unsent: Vec::new(),
            connection: None,
        }))
    }

    fn is_remote(&self) -> bool {
        true
    }

    fn prefetch(&self, inputs: &[Input]) -> bool {
        self.host().is_ok_and(|host| host.learn(inputs).is_ok())
    }

    fn with_prediction(&self, check: &mut dyn FnMut()) {
        if self.guessing.get() == Prediction::Off {
            self.guessing.set(Prediction::On);
            check();
            if self.guessing.replace(Prediction::Off) == Prediction::On {
                return;
            }
            // 覚えている出力には、外れた予想が混じっている。
            self.restart();
            self.guessing.set(Prediction::Abandoned);
        }
        check();
    }

    fn twin(&self) -> Option<&dyn Subject> {
        Some(&**self.twin.get_or_init(|| Box::new(SharedProcess::new(self.command.clone()))))
    }

    fn restart(&self) {
        // 手放したプロセスは、使うものがなくなると終わる。次に使うときに、起動し直す。
        self.host.take();
    }
}

/// [`Host`] の中の、1 つのサーバーかワーカー。
struct HostedInstance {
    host: Rc<Host>,
    guessing: Rc<Cell<Prediction>>,
    predictor: Predictor,
    /// ここまでの入力の列の、フィンガープリント。まだ入力がなければ 0
    key: u64,
    unsent: Vec<Unsent>,
    /// 初めて本当に送るまでは `None`
    connection: Option<Connection>,
}

/// 送らずに済ませた入力と、代わりに返した出力。
struct Unsent {
    input: Input,
    output: Output,
    /// 覚えていた出力でなく、予想したものか
    is_guess: bool,
}

impl HostedInstance {
    /// `input` への出力。覚えているか予想できれば、入力は、あとで追いつかせるために控える。
    fn answer(&mut self, input: &Input) -> Output {
        let known = self.host.known.borrow().get(&self.key).cloned();
        if let Some(output) = known {
            let unsent = Unsent { input: input.clone(), output: output.clone(), is_guess: false };
            self.unsent.push(unsent);
            return output;
        }

        let output = match self.predictor.guess(input) {
            Some(output) if self.guessing.get() == Prediction::On => {
                let guess = Unsent { input: input.clone(), output: output.clone(), is_guess: true };
                self.unsent.push(guess);
                output
            }
            _ => self.execute(input).unwrap_or_else(Output::Failed),
        };
        self.host.remember(self.key, output.clone());
        output
    }

    /// 済ませてあった入力に続けて、`input` を本当に送る。失敗した接続は、使い回さない。
    fn execute(&mut self, input: &Input) -> Result<Output, Failure> {
        let mut connection = self.catch_up()?;
        connection.enqueue(input);
        let started = Instant::now();
        let output = connection.receive(input)?;
        self.host.slowest.update(|it| it.max(started.elapsed()).min(LEASE));
        self.connection = Some(connection);
        Ok(output)
    }

    /// プロセスの側の状態を、ここまでの入力の列に追いつかせて、その接続を取り出す。
    fn catch_up(&mut self) -> Result<Connection, Failure> {
        let has_guessed = self.has_guessed();
        let result = self.send_unsent();
        if has_guessed && result.is_err() {
            self.guessing.set(Prediction::Missed);
        }
        result
    }

    fn send_unsent(&mut self) -> Result<Connection, Failure> {
        let unsent = std::mem::take(&mut self.unsent);
        let mut connection = self.connection.take().map_or_else(|| self.host.connect(), Ok)?;
        for batch in unsent.chunks(BATCH) {
            for earlier in batch {
                connection.enqueue(&earlier.input);
            }
            // プログラムは、まとめて答えてよい。本物の時間で待つプログラムは、待ちの合計の間、黙る。
            connection.patience = self.host.slowest.get() * batch.len() as u32;
            // 覚えている出力と違えば、同じ入力には同じ出力が返るという前提が崩れている。
            for earlier in batch {
                let output = connection.receive(&earlier.input)?;
                check_repeated(&earlier.input, &earlier.output, &output)?;
                // 予想は、ディスクの操作まで同じでなければならない。
                if earlier.is_guess && earlier.output != output {
                    return Err(MISSED.to_owned().into());
                }
            }
        }
        // 続く 1 つの入力では、間隔を倍にしながら待つプログラムも、打ち切らない。
        connection.patience = self.host.slowest.get() * 3;
        Ok(connection)
    }

    /// まだ確かめていない予想があるか。
    fn has_guessed(&self) -> bool {
        self.unsent.iter().any(|it| it.is_guess)
    }
}

impl Instance for HostedInstance {
    fn feed(&mut self, input: &Input) -> Output {
        if self.guessing.get() == Prediction::Missed {
            return Output::Failed(MISSED.to_owned().into());
        }
        self.key = extend(self.key, input);
        let output = self.answer(input);
        self.predictor.observe(input, &output);
        output
    }
}

impl Drop for HostedInstance {
    fn drop(&mut self) {
        // 予想を残したまま実行が終わっても、合否は、本物の出力で決める。
        if self.guessing.get() == Prediction::On && self.has_guessed() {
            self.connection = self.catch_up().ok();
        }
        if let Some(connection) = self.connection.take() {
            self.host.recycle(connection);
        }
    }
}
