//! `--start` に書かれたコマンドで動かす、読者のサーバー。

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use harness::sandbox::{Address, Process, Sandbox};

use crate::error::{Error, Result, printable};

/// 落としたサーバーの接続が切れるのを待つ上限。
const DYING: Duration = Duration::from_secs(5);

/// 1 つのノード。
pub(crate) struct Custom {
    /// 置き換えを済ませた、シェルのコマンド
    line: String,
    /// コマンドに渡したポート。渡していなければ、出力から読む
    port: Option<u16>,
    /// 標準出力と標準エラー出力を書かせるファイル
    log: PathBuf,
    /// 起動の前と、落としたあとは `None`。drop すると終了させる
    process: Option<Process>,
}

impl Custom {
    /// `node` 番目(0 から数える)のノードの、ディレクトリとポートを用意する。
    pub(crate) fn new(
        sandbox: &mut Sandbox,
        line: &str,
        node: usize,
        ttl_ms: u64,
    ) -> Result<Custom> {
        let data = sandbox.directory().join(format!("node-{}", node + 1));
        fs::create_dir(&data)?;
        let port = if line.contains("{port}") { Some(sandbox.reserve_port()?) } else { None };
        // ポートがなければ `{port}` もないので、0 は使われない。
        // パスの引用は、NUL がなければ成功する。
        let line = line
            .replace("{port}", &port.unwrap_or(0).to_string())
            .replace("{ttl_ms}", &ttl_ms.to_string())
            .replace("{dir}", &shlex::try_quote(&data.to_string_lossy()).unwrap_or_default());
        Ok(Custom { line, port, log: data.with_extension("log"), process: None })
    }

    /// 起動し、接続を受け付けるまで待つ。
    pub(crate) fn launch(&mut self, sandbox: &mut Sandbox) -> Result<Address> {
        let log = File::create(&self.log)?;
        let mut command = Command::new("/bin/sh");
        command.args(["-c", &self.line]).stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        self.process = Some(sandbox.spawn_group(&mut command)?);

        // 待つ間にサーバーが終了したら、すぐにエラーにする。
        let what = "--start のサーバーが {port} で待ち受けるか、127.0.0.1:ポート と出力するの";
        sandbox.wait_until(what, |_| self.check().map(|()| self.is_listening()))?;
        Ok(self.address())
    }

    /// SIGKILL で落とし、ポートやファイルのロックを手放すまで待つ。
    pub(crate) fn kill(&mut self) {
        // シェルの子は、シェルより遅れて終わる。
        // 終わったことは、先に開いておいた接続が切れたことで知る。
        let connection = self.address().connect();
        self.process = None;
        let killed_at = Instant::now();
        if let Ok(mut connection) = connection {
            // 切れるまで読み捨てる。エラーでもタイムアウトでも、待つのをやめるだけである。
            let _ = connection.set_read_timeout(Some(DYING));
            let _ = std::io::copy(&mut connection, &mut std::io::sink());
        }
        // 待ち受けるソケットは、接続より遅れて閉じることがある。
        while self.is_listening() && killed_at.elapsed() < DYING {
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// 接続を受け付けているか。
    pub(crate) fn is_listening(&self) -> bool {
        self.address().connect().is_ok()
    }

    /// 終了していないことを確かめる。
    pub(crate) fn check(&mut self) -> Result<()> {
        if !self.process.as_mut().is_some_and(Process::has_exited) {
            return Ok(());
        }
        Err(Error::ServerExited(printable(self.output().lines().last().unwrap_or_default())))
    }

    /// 待ち受けるアドレス。まだ分からなければ、接続できないポート 0 を指す。
    fn address(&self) -> Address {
        Address::local(self.port.or_else(|| self.announced()).unwrap_or(0))
    }

    /// 出力の中で最初の `127.0.0.1:ポート` が示すポート。
    fn announced(&self) -> Option<u16> {
        let log = self.output();
        let (_, rest) = log.split_once("127.0.0.1:")?;
        // 数字のあとに文字がなければ、まだ書いている途中かもしれない。
        let (digits, _) = rest.split_once(|it: char| !it.is_ascii_digit())?;
        digits.parse().ok()
    }

    /// ここまでの出力。まだ起動していなければ空。
    fn output(&self) -> String {
        String::from_utf8_lossy(&fs::read(&self.log).unwrap_or_default()).into_owned()
    }
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[test]
    #[ignore = "本物の時計で待つ"]
    fn kill_waits_for_a_port_that_closes_later_than_its_connections() -> anyhow::Result<()> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let port = Some(listener.local_addr()?.port());
        // 終わりかけのサーバー。初めの接続を切ったあとも、もう 1 つ受け付けてからポートを閉じる。
        std::thread::spawn(move || listener.incoming().take(2).for_each(drop));
        let mut server = Custom { line: String::new(), port, log: PathBuf::new(), process: None };

        server.kill();

        assert!(!server.is_listening());
        Ok(())
    }
}
