//! 別のプロセスで動くプログラムを起動し、接続する。エラーは、どれも読者に見せる文である。

use std::io::{self, BufReader, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::process::Command;
use std::time::Duration;

use super::child::Process;
use super::malformed;
use super::watchdog::{LEAST_WAIT, POLL, Watchdog, allowance, turn_of};
use super::wire::{KILL, encode_input, parse_output, read_line};
use crate::engine::{Cause, Failure, Input, Instance, Output, Signal, Subject};

/// サーバーとワーカーの 1 つごとに、このコマンドでプロセスを起動する。
/// 本物のシグナルで止め、落とせる。
pub(super) struct Processes(pub(super) Vec<String>);

impl Subject for Processes {
    fn instance(&self, _: &Input) -> Result<Box<dyn Instance>, String> {
        let (process, address) = launch(&self.0)?;
        Ok(Box::new(Dedicated { process, connection: Connection::open(address)? }))
    }
}

/// 1 つのプロセスに、どの入力も省かずに送る。
pub(crate) struct Attached {
    /// 読者がデバッガーで起動したものにつなぐときは、`None`
    process: Option<Process>,
    address: SocketAddr,
}

impl Attached {
    /// `address` で待ち受けているプロセスを使う。それがなければ、`command` で起動する。
    pub(crate) fn new(command: &[String], address: Option<SocketAddr>) -> Result<Attached, String> {
        if let Some(address) = address {
            return Ok(Attached { process: None, address });
        }
        let (process, address) = launch(command)?;
        Ok(Attached { process: Some(process), address })
    }
}

impl Subject for Attached {
    fn instance(&self, _: &Input) -> Result<Box<dyn Instance>, String> {
        let connection = Connection::open(self.address)?;
        // デバッガーで止めてあるプログラムは、いつまでも待つ。
        if self.process.is_none() {
            let socket = &connection.socket.get_ref().socket;
            socket.set_read_timeout(None).map_err(|error| error.to_string())?;
        }
        Ok(Box::new(connection))
    }
}

impl Instance for Connection {
    fn feed(&mut self, input: &Input) -> Output {
        self.enqueue(input);
        self.receive(input).unwrap_or_else(Output::Failed)
    }
}

/// 専用のプロセスで動く、1 つのサーバーかワーカー。
struct Dedicated {
    /// 接続を閉じるより先に終わらせるので、前に置く
    process: Process,
    connection: Connection,
}

impl Instance for Dedicated {
    fn feed(&mut self, input: &Input) -> Output {
        self.connection.feed(input)
    }

    fn signal(&mut self, signal: Signal) {
        self.process.signal(if signal == Signal::Stop { "STOP" } else { "CONT" });
    }
}

/// コマンド `words` でプログラムを起動し、待ち受けるアドレスを聞く。
pub(super) fn launch(words: &[String]) -> Result<(Process, SocketAddr), String> {
    let (program, arguments) = words.split_first().ok_or("起動するコマンドが空である。")?;
    let mut command = Command::new(program);
    // `host` をつけて起動したプログラムは、判定からの接続を待ち受ける。
    command.args(arguments).arg("host");
    let mut process = Process::spawn(&mut command)
        .map_err(|error| format!("`{}` を起動できない({error})。", words.join(" ")))?;
    let silent = "プログラムが待ち受けない。上にエラーがなければ、アドレスの表示を確かめる。\
        判定は 2 つを同時に動かすことがあるので、決まったポートを開いてはいけない。";
    let address = process.address().ok_or(silent)?;
    Ok((process, address))
}

/// プログラムへの、1 本の接続。
pub(super) struct Connection {
    socket: BufReader<WatchedSocket>,
    /// 次に応答を待つときに、まとめて書く行
    unwritten: String,
    /// 本物の時間で待つプログラムのために、ふつうより長く待つ時間
    pub(super) patience: Duration,
}

impl Connection {
    /// `address` に接続する。
    pub(super) fn open(address: SocketAddr) -> Result<Connection, String> {
        let open = || -> io::Result<TcpStream> {
            let socket = TcpStream::connect(address)?;
            // 短い行の往復が続くので、送信を遅らせない。
            socket.set_nodelay(true)?;
            socket.set_read_timeout(Some(POLL))?;
            Ok(socket)
        };
        let socket = open().map_err(|error| format!("プログラムに接続できない({error})。"))?;
        let socket = WatchedSocket { socket, allowance: Duration::ZERO };
        Ok(Connection {
            socket: BufReader::new(socket),
            unwritten: String::new(),
            patience: Duration::ZERO,
        })
    }

    /// `input` をためておく。送るのは、次に [`Connection::receive`] で出力を待つときである。
    pub(super) fn enqueue(&mut self, input: &Input) {
        self.unwritten += &encode_input(input);
    }

    /// いま動かしているものを捨てさせる。この行も、次に出力を待つときに送る。
    pub(super) fn kill(&mut self) {
        self.unwritten += &format!("{KILL}\n");
    }

    /// ためてある行を送り、`input` への出力を待つ。
    pub(super) fn receive(&mut self, input: &Input) -> Result<Output, Failure> {
        self.socket.get_mut().allowance = allowance(input) + self.patience;
        let who = input.recipient();
        let mut operations = Vec::new();
        loop {
            let line = turn_of(input, || self.next_line()).map_err(|error| silence(who, &error))?;
            match parse_output(input, &line, &mut operations) {
                Ok(Some(output)) => return Ok(output),
                // ディスクの操作の行だった。出力は、そのあとに届く。
                Ok(None) => {}
                Err(_) => return Err(malformed::describe(who, &line)),
            }
        }
    }

    /// ためてある行を送ってから、1 行を読む。接続が閉じていれば、エラーにする。
    fn next_line(&mut self) -> io::Result<String> {
        self.socket.get_mut().socket.write_all(self.unwritten.as_bytes())?;
        self.unwritten.clear();
        read_line(&mut self.socket)?.ok_or(io::ErrorKind::UnexpectedEof.into())
    }
}

/// [`Watchdog`] があきらめるまで、読み取りを待つソケット。
struct WatchedSocket {
    socket: TcpStream,
    /// いま待っている出力の [`allowance`]
    allowance: Duration,
}

impl io::Read for WatchedSocket {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let mut watchdog = Watchdog::start(self.allowance);
        loop {
            match self.socket.read(buffer) {
                Err(error) if is_timeout(&error) && !watchdog.has_given_up() => {}
                result => return result,
            }
        }
    }
}

/// 読み取りのタイムアウトは、Unix では `WouldBlock`、Windows では `TimedOut` になる。
fn is_timeout(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut)
}

/// `who` から行が届かなかったわけ。
fn silence(who: &str, error: &io::Error) -> Failure {
    if is_timeout(error) {
        let seconds = LEAST_WAIT.as_secs();
        let sentence = format!("{who}が、{seconds} 秒待っても応答しない。");
        return Failure { cause: Cause::Silent, ..sentence.into() };
    }
    format!("{who}が、途中で接続を閉じた。異常終了したのなら、プログラムのエラーが上にある。")
        .into()
}
