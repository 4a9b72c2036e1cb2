//! 判定が起動するプロセス。判定が Ctrl-C で終わっても、止まったままのプロセスを残さない。

use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// 読んだ名前のシグナルをプロセスグループ `$1` に送る。
/// 入力が閉じたら判定が死んだので、後始末をする。
///
/// 標準ライブラリだけでは、シグナルを送ることも受けることもできないので、`sh` に任せる。
const GUARD: &str =
    r#"while read -r s; do kill -s "$s" -- "-$1"; echo; done; kill -s KILL -- "-$1""#;

/// 待ち受けを待つ時間。混んだマシンでは起動が遅いので、長くとる。終わったプロセスは待たない。
const STARTUP: Duration = Duration::from_secs(30);

/// 1 行として読むバイト数の上限。改行せずに出力し続けるプロセスに、メモリを使い切らせない。
const MAX_LINE_BYTES: u64 = 65_536;

/// 捨てると、子孫ごと終わるプロセス。
pub(super) struct Process {
    child: Child,
    /// [`GUARD`] を実行する `sh`。シグナルのない OS では `None`
    guard: Option<Child>,
}

impl Process {
    /// `command` を起動する。
    pub(super) fn spawn(command: &mut Command) -> io::Result<Process> {
        command.stdin(Stdio::null()).stdout(Stdio::piped());
        let child = in_own_group(command).spawn()?;
        // 先に `Process` にしておけば、`GUARD` を起動できなくても、`Drop` が子を終わらせる。
        let mut process = Process { child, guard: None };
        if cfg!(unix) {
            let mut guard = Command::new("sh");
            // 2 つ目の `sh` は `$0` になる。
            // 子はグループの先頭なので、その ID がグループの ID である。
            guard.args(["-c", GUARD, "sh", &process.child.id().to_string()]);
            guard.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
            process.guard = Some(in_own_group(&mut guard).spawn()?);
        }
        Ok(process)
    }

    /// 標準出力に表示されるアドレスを待つ。ほかの行は、標準エラー出力に流す。
    /// [`STARTUP`] のうちに表示されなければ `None`。標準出力を手放すので、呼べるのは 1 回である。
    pub(super) fn address(&mut self) -> Option<SocketAddr> {
        let output = self.child.stdout.take()?;
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            for line in lines_of(output) {
                // 受け取る側がいなくなったあとは、アドレスに見える行も、ただの出力である。
                if let Ok(address) = line.trim().parse()
                    && sender.send(address).is_ok()
                {
                    continue;
                }
                // Node.js は、共有する出力をノンブロッキングにする。書けないログは、捨ててよい。
                let _ = writeln!(io::stderr(), "{line}");
            }
        });
        receiver.recv_timeout(STARTUP).ok()
    }

    /// `STOP` などのシグナルを送り、送り終わるまで待つ。シグナルのない OS では、何もしない。
    pub(super) fn signal(&mut self, name: &str) {
        let Some(Child { stdin: Some(input), stdout: Some(output), .. }) = &mut self.guard else {
            return;
        };
        // 失敗するのは相手がもう終わっているときで、それは次のやりとりで分かる。
        if writeln!(input, "{name}").is_ok() {
            // `GUARD` は、シグナルを送り終えると空の行を返す。
            let _ = BufReader::new(output).read_line(&mut String::new());
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // グループごと終わらせてから、`GUARD` と子を回収する。
        // シグナルのない OS では、子だけが終わる。
        self.signal("KILL");
        for child in self.guard.iter_mut().chain([&mut self.child]) {
            // もう終わっているプロセスには失敗するが、それでかまわない。
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// `output` の行。UTF-8 でないバイトがあっても、読み続ける。
/// `MAX_LINE_BYTES` を超える行は、分けて返す。
pub fn lines_of(output: impl io::Read) -> impl Iterator<Item = String> {
    let mut reader = BufReader::new(output);
    std::iter::from_fn(move || {
        let line = reader.by_ref().take(MAX_LINE_BYTES).split(b'\n').next()?.ok()?;
        Some(String::from_utf8_lossy(&line).into_owned())
    })
}

/// 端末の Ctrl-C が届かず、
/// `go run` のように子を作るコマンドにもまとめてシグナルを送れるようにする。
pub(super) fn in_own_group(command: &mut Command) -> &mut Command {
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
    command
}
