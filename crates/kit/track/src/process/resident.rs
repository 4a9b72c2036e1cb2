//! 1 回だけ起動したプロセスの中で、すべてのサーバーとワーカーを動かす。
//!
//! 時間の大半は、ソケットの往復にかかる。同じ入力の列には同じ出力が返るので、
//! 前に見た列には覚えている出力を返し、初めての入力が来たときに、そこまでの列をまとめて送る。
//! 先の入力を予想できる判定は、[`Subject::prefetch`] で、その出力も前もって覚えさせる。

use std::cell::RefCell;
use std::net::SocketAddr;
use std::rc::Rc;

use super::child::Process;
use super::remote::{Connection, launch};
use crate::engine::{Input, Instance, Output, Subject, fingerprint, is_repeated, unrepeatable};

/// 覚えておく出力の数。超えたら忘れる。ステップどうしは同じ列を多く含むので、9 つの分が収まる数にする。
const MOST_KNOWN: usize = 900_000;
/// 続けて送る入力の数。応答を読まずに送りすぎると、互いのバッファがあふれて止まる。
const BATCH: usize = 200;

/// 判定にかける、別のプロセスのプログラム。
pub struct Resident {
    command: Vec<String>,
    /// 動いているプロセス。初めて使う前と、`restart` のあとは `None`
    host: RefCell<Option<Rc<Host>>>,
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
    fn learn(&self, inputs: &[Input]) -> Result<(), String> {
        let mut connection = self.connect()?;
        let mut key = 0;
        for batch in inputs.chunks(BATCH) {
            for input in batch {
                connection.enqueue(input);
            }
            for input in batch {
                key = extend(key, input);
                let output = connection.receive(input)?;
                let before = self.remember(key, output.clone());
                if before.is_some_and(|before| !is_repeated(&before, &output)) {
                    return Err(unrepeatable(input.recipient()));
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

impl Resident {
    /// `command` は、プログラムを起動するコマンドである。起動するのは、初めて使うときである。
    pub fn new(command: Vec<String>) -> Resident {
        Resident { command, host: RefCell::new(None) }
    }

    /// 動いているプロセス。まだなければ、起動する。
    fn host(&self) -> Result<Rc<Host>, String> {
        if let Some(host) = &*self.host.borrow() {
            return Ok(host.clone());
        }
        let (_process, address) = launch(&self.command)?;
        let host = Host { _process, address, idle: RefCell::default(), known: RefCell::default() };
        let host = Rc::new(host);
        self.host.replace(Some(host.clone()));
        Ok(host)
    }
}

impl Subject for Resident {
    fn instance(&self, _: &Input) -> Result<Box<dyn Instance>, String> {
        Ok(Box::new(Guest { host: self.host()?, key: 0, unsent: Vec::new(), connection: None }))
    }

    fn is_remote(&self) -> bool {
        true
    }

    fn prefetch(&self, inputs: &[Input]) -> bool {
        self.host().and_then(|host| host.learn(inputs)).is_ok()
    }

    fn restart(&self) {
        // 手放したプロセスは、使うものがなくなると終わる。次に使うときに、起動し直す。
        self.host.take();
    }
}

/// [`Host`] の中の、1 つのサーバーかワーカー。
struct Guest {
    host: Rc<Host>,
    /// ここまでの入力の列の、フィンガープリント。まだ入力がなければ 0
    key: u64,
    /// 覚えている出力で済ませた入力と、その出力
    unsent: Vec<(Input, Output)>,
    /// 初めて本当に送るまでは `None`
    connection: Option<Connection>,
}

impl Guest {
    /// 済ませてあった入力に続けて、`input` を本当に送る。失敗した接続は、使い回さない。
    fn execute(&mut self, input: &Input) -> Result<Output, String> {
        // 自分の接続に戻すのは、成功したあとである。
        let mut connection = self.connection.take().map_or_else(|| self.host.connect(), Ok)?;

        // プロセスの側の状態を、ここまでの入力の列に追いつかせる。
        for batch in std::mem::take(&mut self.unsent).chunks(BATCH) {
            for (earlier, _) in batch {
                connection.enqueue(earlier);
            }
            // 覚えている出力と違えば、同じ入力には同じ出力が返るという前提が崩れている。
            for (earlier, remembered) in batch {
                let actual = connection.receive(earlier)?;
                if !is_repeated(remembered, &actual) {
                    return Err(unrepeatable(earlier.recipient()));
                }
            }
        }

        connection.enqueue(input);
        let output = connection.receive(input)?;
        self.connection = Some(connection);
        Ok(output)
    }
}

impl Instance for Guest {
    fn feed(&mut self, input: &Input) -> Output {
        self.key = extend(self.key, input);

        // 前に見た列なら、覚えている出力を返す。入力は、あとで追いつかせるために控える。
        if let Some(output) = self.host.known.borrow().get(&self.key) {
            self.unsent.push((input.clone(), output.clone()));
            return output.clone();
        }

        // 初めての列は、本当に動かして、出力を覚える。
        let output = self.execute(input).unwrap_or_else(Output::Failed);
        self.host.remember(self.key, output.clone());
        output
    }
}

impl Drop for Guest {
    fn drop(&mut self) {
        if let Some(connection) = self.connection.take() {
            self.host.recycle(connection);
        }
    }
}
