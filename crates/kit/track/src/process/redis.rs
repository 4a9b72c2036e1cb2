//! ロックサーバーの代わりに、使い捨ての Redis で読者のスクリプトを実行する。

use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use std::{fs, thread};

use super::child::Process;
use super::remote::Processes;
use super::wire::TIMEOUT;
use crate::api::protocol::{Ms, Reply, Request, Role};
use crate::engine::{Input, Instance, Output, Subject};

/// 起動を待つ間に、接続を試す回数と間隔。
const ATTEMPTS: usize = 500;
const INTERVAL: Duration = Duration::from_millis(10);

/// ロック `key` への `request` を、`address` の Redis で `script` に処理させる。
/// エラーの応答も、そのまま返す。
///
/// # Errors
///
/// スクリプトを読めないか、Redis が応答しない。
pub fn eval(
    address: &str,
    script: &Path,
    key: &str,
    ttl: Ms,
    request: Request,
) -> io::Result<String> {
    let script = fs::read_to_string(script)?;
    // キーの数、2 つのキー、スクリプトの引数の順に並べる。
    // キーの `{…}` はハッシュタグで、Redis Cluster でも 2 つを同じスロットに置く。
    let arguments = format!("2 {{{key}}}:lock {{{key}}}:tokens {ttl} {request}");
    // リクエストは、1 語ずつ別の引数にする。スクリプトは空白を含むので、分けずに渡す。
    let words: Vec<&str> = ["EVAL", &script].into_iter().chain(arguments.split(' ')).collect();
    send(address, &words)
}

/// `words` を 1 つのコマンドとして、Redis のプロトコル(RESP)で送り、応答を返す。
/// 配列の応答は読まないので、要素の数の行だけが返る。
fn send(address: &str, words: &[&str]) -> io::Result<String> {
    // `*語の数` の行に続けて、1 語ごとに `$バイト数` の行と中身の行を置く。
    let mut command = format!("*{}\r\n", words.len());
    for word in words {
        command += &format!("${}\r\n{word}\r\n", word.len());
    }
    let mut socket = TcpStream::connect(address)?;
    socket.set_read_timeout(Some(TIMEOUT))?;
    socket.write_all(command.as_bytes())?;

    // 文字列の応答は、`$長さ` の行と、中身の行からなる。
    let mut lines = BufReader::new(socket).lines();
    let mut read_line = || lines.next().unwrap_or(Err(io::ErrorKind::UnexpectedEof.into()));
    match read_line()? {
        // 長さの -1 は、値がないことを表す。
        head if head == "$-1" => Ok("nil".to_owned()),
        head if head.starts_with('$') => read_line(),
        // 整数やエラーは 1 行の応答なので、先頭の記号ごと返す。
        other => Ok(other),
    }
}

/// 使い捨ての Redis。捨てると終わる。
pub struct Redis {
    /// 捨てるまで Redis を動かしておくために持つ
    _process: Process,
    address: String,
    /// 実行するスクリプト
    pub script: PathBuf,
    ttl: Ms,
}

impl Redis {
    /// リース期間を `ttl` として `script` を実行する Redis を起動する。
    ///
    /// # Errors
    ///
    /// 起動できない。エラーは、読者に見せる文である。
    pub fn launch(script: &Path, ttl: Ms) -> Result<Redis, String> {
        let (_process, address) =
            spawn().map_err(|error| format!("redis-server を起動できない({error})。"))?;
        Ok(Redis { _process, address, script: script.to_owned(), ttl })
    }

    /// `request` に対する応答の行。
    ///
    /// # Errors
    ///
    /// スクリプトを読めないか、Redis が応答しない。エラーは、読者に見せる文である。
    pub fn ask(&self, request: Request) -> Result<String, String> {
        // ロックは、在庫を守る `stock` の 1 つだけである。
        let reply = eval(&self.address, &self.script, "stock", self.ttl, request);
        let script = self.script.display();
        reply.map_err(|error| format!("「{request}」で、{script} を実行できない({error})。"))
    }

    /// スクリプトを通さずに、Redis のコマンドを実行する。応答がなければ、そのわけを返す。
    pub fn command(&self, line: &str) -> String {
        let words: Vec<&str> = line.split(' ').collect();
        send(&self.address, &words).unwrap_or_else(|error| error.to_string())
    }
}

/// 空いているポートで Redis を起動し、待ち受けるまで待つ。
fn spawn() -> io::Result<(Process, String)> {
    // OS に空いているポートを選ばせ、すぐ閉じて Redis に渡す。
    let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
    let mut command = Command::new("redis-server");
    // 空の `--save` は、スナップショットのファイルを書かせない。
    command.args(["--bind", "127.0.0.1", "--save", "", "--port", &address.port().to_string()]);
    let process = Process::spawn(&mut command)?;
    for _ in 0..ATTEMPTS {
        if TcpStream::connect(address).is_ok() {
            return Ok((process, address.to_string()));
        }
        thread::sleep(INTERVAL);
    }
    Err(io::ErrorKind::TimedOut.into())
}

impl Instance for Redis {
    fn feed(&mut self, input: &Input) -> Output {
        // リクエストのほかに届くのは起動の入力だけで、起動は `launch` で済んでいる。
        let Input::Request { request, .. } = input else {
            return Output::Reply { reply: Reply::Ok, operations: Vec::new() };
        };
        let line = match self.ask(*request) {
            Ok(line) => line,
            Err(sentence) => return Output::Failed(sentence.into()),
        };
        match line.parse() {
            Ok(reply) => Output::Reply { reply, operations: Vec::new() },
            Err(_) => Output::Failed(format!("スクリプトの応答を読めない: {line}").into()),
        }
    }
}

/// ロックサーバーを Redis に替え、ほかは `processes` のまま動かす。
pub(super) struct OnRedis {
    pub(super) script: PathBuf,
    pub(super) processes: Processes,
}

impl Subject for OnRedis {
    fn instance(&self, first: &Input) -> Result<Box<dyn Instance>, String> {
        match first {
            Input::Boot { role: Role::Lock, ttl, .. } => {
                Ok(Box::new(Redis::launch(&self.script, *ttl)?))
            }
            _ => self.processes.instance(first),
        }
    }
}
