//! 親が SIGKILL で死んでも働く後片づけ。
//!
//! SIGKILL では `Drop` が動かないので、片づけは 2 つのシェルに任せる。
//! どちらも標準入力のパイプが閉じるのを待っており、パイプは親がどう終わっても OS が閉じる。
//! 親、プロセスを終了させるシェル、ディレクトリを消すシェルの順につないであるので、
//! ディレクトリが消えるのは、そこに書くプロセスがいなくなったあとである。

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process_group, waitid};

use super::error::{Error, Result};

/// 一時ディレクトリを作ってパスを出力し、標準入力が閉じたら(`cat` が終わったら)消すスクリプト。
///
/// ディレクトリを作るのもこのシェルなので、消すプロセスのいないディレクトリはできない。
/// root でなければ、書き込めないディレクトリの中身は、権限を戻してからでないと消せない。
const REMOVER: &str = r#"trap '' PIPE INT TERM HUP
directory=$(mktemp -d "${TMPDIR:-/tmp}/sandbox.XXXXXX") || exit
echo "$directory"
cat
for try in $(seq 10); do
  rm -rf "$directory" && exit
  chmod -R u+rwx "$directory"
  sleep 1
done"#;

/// 標準入力が閉じたら、サンドボックスのプロセスを終了させるスクリプト。
/// `cat` のあとの、空行で区切った 5 つの部分が、次の手順に当たる。
///
/// 1. `adopted` に ID のあるグループを終了させる。
///    2 で使う環境変数は、`env -i` やプロセス名の書き換えで消えるからである。
/// 2. [`Cleanup::adopt`] のつけた環境変数を持つプロセスを終了させる。
///    NUL 区切り(`-z`)の項目が一致する(`-xF`)ファイルを探し、パスから ID を切り出す。
///    グループのリーダーとは限らないので、グループとプロセスの両方に送る。
///    その間にも子は増えるので、いなくなるまで繰り返す。
/// 3. 自分のグループ(`0`)に SIGINT を送り、止めてあるプロセスも SIGCONT で再開させる。
/// 4. PostgreSQL は SIGKILL を受けると共有メモリを残すので、1 台につき 3 秒ほど終了を待つ。
///    `postmaster.pid` が残っていれば、その 7 行目にある ID で、代わりに共有メモリを消す。
/// 5. 自分のグループを、このシェルごと SIGKILL で終了させる。
const KILLER: &str = r#"trap '' INT TERM HUP
cat

for id in $(ls adopted); do
  kill -s KILL -- "-$id"
done

if test -e adopted; then
  for try in $(seq 60); do
    ids=$(grep -lszxF "HARNESS_SANDBOX=$(pwd -P)" /proc/[0-9]*/environ | cut -d/ -f3)
    test -n "$ids" || break
    for id in $ids; do
      kill -s KILL -- "-$id"
      kill -s KILL "$id"
    done
  done
fi

kill -s INT 0
kill -s CONT 0

for pid_file in postgres/*/postmaster.pid; do
  for try in $(seq 60); do
    test -e "$pid_file" || break
    sleep 0.05
  done
  test -e "$pid_file" || continue
  sed -n 7p "$pid_file" | while read -r key id; do
    ipcrm -m "$id"
  done
done

kill -s KILL 0"#;

/// 一時ディレクトリとプロセスグループ。drop すると、どちらも消える。
#[derive(Debug)]
pub(super) struct Cleanup {
    /// シンボリックリンクを含まない絶対パス
    pub(super) directory: PathBuf,
    /// [`KILLER`] を実行するシェル。片づける対象のプロセスグループのリーダーでもある
    killer: Child,
    /// [`REMOVER`] を実行するシェル
    remover: Child,
}

impl Cleanup {
    /// 一時ディレクトリを作り、片づけを待つ 2 つのシェルを起動する。
    pub(super) fn start() -> Result<Cleanup> {
        let mut remover = shell(REMOVER).stdout(Stdio::piped()).spawn()?;
        let remover_output = remover.stdout.take().ok_or(Error::NoDirectory)?;
        let remover_input = remover.stdin.take().ok_or(Error::NoDirectory)?;

        // `REMOVER` は、作ったディレクトリのパスを最初の行に出力する。
        let line = BufReader::new(remover_output).lines().next().ok_or(Error::NoDirectory)?;
        let directory = fs::canonicalize(line?)?;

        // パイプの書き込み側を `killer` だけが持つので、`remover` は `killer` の終了を待つ。
        let killer = shell(KILLER).current_dir(&directory).stdout(remover_input).spawn()?;
        Ok(Cleanup { directory, killer, remover })
    }

    /// 片づける対象のプロセスグループ。親とは別なので、端末の Ctrl-C は届かない。
    pub(super) fn group(&self) -> Pid {
        Pid::from_child(&self.killer)
    }

    /// `command` とその子孫を、どのプロセスグループにいても片づける対象にする。
    ///
    /// 返すディレクトリには、動いているグループの ID を名前にしたファイルを置く。
    pub(super) fn adopt(&self, command: &mut Command) -> std::io::Result<PathBuf> {
        command.env("HARNESS_SANDBOX", &self.directory);
        let groups = self.directory.join("adopted");
        fs::create_dir_all(&groups)?;
        Ok(groups)
    }

    /// グループのすべてのプロセスを終了させる。2 度目からは何もしない。
    pub(super) fn kill_all(&mut self) {
        // 標準入力のパイプを閉じると、`KILLER` が `cat` の先へ進む。
        let Some(pipe) = self.killer.stdin.take() else { return };
        drop(pipe);
        // シェルが先に殺されていた場合に備えて、自分でも SIGKILL を送る。
        // NOWAIT で待てば、その間に ID が再利用されることはない。
        let _ = waitid(WaitId::Pid(self.group()), WaitIdOptions::EXITED | WaitIdOptions::NOWAIT);
        let _ = kill_process_group(self.group(), Signal::KILL);
        let _ = self.killer.wait();
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        self.kill_all();
        let status = self.remover.wait();
        // シェルが先に殺されていたり、消せなかったりしたときは、自分で消す。
        if !status.is_ok_and(|status| status.success()) {
            let _ = fs::remove_dir_all(&self.directory);
        }
    }
}

/// 標準入力をパイプにして、`script` を新しいプロセスグループで動かすコマンド。
fn shell(script: &str) -> Command {
    let mut command = Command::new("/bin/sh");
    // 親の PATH が絞られていても、`rm` などの標準のコマンドを見つけられるようにする。
    let script = format!("PATH=$PATH:/usr/bin:/bin\n{script}");
    command.args(["-c", &script]).stdin(Stdio::piped()).stderr(Stdio::null()).process_group(0);
    command
}
