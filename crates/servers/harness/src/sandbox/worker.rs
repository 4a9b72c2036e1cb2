//! 親と、JSON を 1 行ずつやりとりする子プロセス。
//!
//! 子の標準出力にはテストのフレームワークや読者のコードも書くので、やりとりには、
//! 標準入力につないだ双方向のソケットを使う。

use std::io::{self, BufRead as _, BufReader, ErrorKind, Write as _};
use std::os::fd::{AsFd as _, OwnedFd};
use std::os::unix::net::UnixStream;
use std::process::{Command, Stdio};
use std::time::Instant;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::environment::{INTERVAL, Sandbox};
use super::error::{Error, Result};
use super::process::Process;

/// ワーカーに、タスクを JSON で渡す環境変数。
const TASK: &str = "HARNESS_WORKER_TASK";

/// 親から見たワーカー。drop すると SIGKILL で終了させる。
#[derive(Debug)]
pub struct Worker {
    /// シグナルの送り先
    pub process: Process,
    /// エラーメッセージでの呼び名
    pub name: String,
    socket: BufReader<UnixStream>,
}

impl Worker {
    /// `command` を起動して `task` を渡す。標準出力は捨てる。
    ///
    /// # Errors
    /// 起動できないとき。
    pub fn spawn(
        sandbox: &Sandbox,
        name: &str,
        mut command: Command,
        task: &impl Serialize,
    ) -> Result<Worker> {
        let (ours, theirs) = UnixStream::pair()?;
        // 応答を待つ間も、この間隔で中断やサーバーの終了を確かめる。
        ours.set_read_timeout(Some(INTERVAL))?;
        command.env(TASK, serde_json::to_string(task)?);
        command.stdin(OwnedFd::from(theirs)).stdout(Stdio::null());
        let process = sandbox.spawn(&mut command)?;
        Ok(Worker { process, name: name.to_owned(), socket: BufReader::new(ours) })
    }

    /// メッセージを送る。止まっているワーカーは、再開したあとで受け取る。
    ///
    /// # Errors
    /// ワーカーが終了しているとき。`message` を JSON にできないときも、同じエラーになる。
    pub fn send(&mut self, message: &impl Serialize) -> Result<()> {
        write_line(self.socket.get_mut(), message).map_err(|_| Error::Died(self.name.clone()))
    }

    /// 次のメッセージを待つ。ワーカーが終了していて、残りのメッセージもなければ `None`。
    ///
    /// # Errors
    /// メッセージが `T` の形でないとき、[`Sandbox::wait_until`] と同じ理由で待てないとき。
    pub fn receive<T: DeserializeOwned>(&mut self, sandbox: &mut Sandbox) -> Result<Option<T>> {
        let since = Instant::now();
        let mut line = Vec::new();
        let is_timeout = |error: io::Error| error.kind() == ErrorKind::WouldBlock;
        // タイムアウトまでに読めた分は `line` に残るので、続きから読める。
        while self.socket.read_until(b'\n', &mut line).is_err_and(is_timeout) {
            sandbox.keep_waiting(&format!("{} の応答", self.name), since)?;
        }
        // 書いている途中で殺されたワーカーの行は、改行の前で切れている。
        // タイムアウトのほかの読み取りのエラーも、ワーカーの終了として扱う。
        if !line.ends_with(b"\n") {
            return Ok(None);
        }
        Ok(Some(serde_json::from_slice(&line)?))
    }
}

/// ワーカーから見た親。やりとりできなくなったら、このプロセスを終了コード 1 で終わらせる。
#[derive(Debug)]
pub struct Parent(BufReader<UnixStream>);

impl Parent {
    /// [`Worker::spawn`] で起動されたプロセスなら、渡されたタスクと親を返す。
    /// そうでなければ `None`。
    ///
    /// # Errors
    /// タスクが `T` の形でないとき。
    pub fn connect<T: DeserializeOwned>() -> Result<Option<(T, Parent)>> {
        let Ok(task) = std::env::var(TASK) else { return Ok(None) };
        let socket = UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
        Ok(Some((serde_json::from_str(&task)?, Parent(BufReader::new(socket)))))
    }

    /// メッセージを送る。親が受け取るのは待たない。
    pub fn send(&mut self, message: &impl Serialize) {
        if write_line(self.0.get_mut(), message).is_err() {
            std::process::exit(1)
        }
    }

    /// 次のメッセージを、時間の上限なしで待つ。
    pub fn receive<T: DeserializeOwned>(&mut self) -> T {
        let mut line = String::new();
        if self.0.read_line(&mut line).is_err() {
            std::process::exit(1)
        }
        // 親がソケットを閉じたときは、`line` が空で JSON として読めないので、ここで終了する。
        serde_json::from_str(&line).unwrap_or_else(|_| std::process::exit(1))
    }
}

/// `message` を、改行で終わる 1 行の JSON にして書く。
fn write_line(socket: &mut UnixStream, message: &impl Serialize) -> io::Result<()> {
    socket.write_all((serde_json::to_string(message)? + "\n").as_bytes())
}
