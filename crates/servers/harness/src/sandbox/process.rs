//! 1 つの子プロセスの停止、再開、終了。プロセスグループを持つ子では、その全員を対象にする。

use std::path::PathBuf;
use std::process::{Child, ExitStatus};
use std::time::{Duration, Instant};

use rustix::io::Errno;
use rustix::process::{
    Pid, Signal, WaitId, WaitIdOptions, kill_process, kill_process_group, waitid,
};

use super::error::Result;

/// プロセスグループのリーダーが止まるのを待つ上限。
const STOPPING: Duration = Duration::from_secs(1);

/// サンドボックスの中で起動したプロセス。drop すると SIGKILL で終了させる。
#[derive(Debug)]
pub struct Process {
    pub(super) child: Child,
    /// 自分のプロセスグループを持つなら、その ID を片づけのシェルに知らせるファイル。
    /// これがある間は、シグナルをグループの全員に送る。
    /// 終了を待ったあとは `None`
    pub(super) group_marker: Option<PathBuf>,
    /// 終了を待ったあとか。そのあとの ID は、無関係のプロセスのものになりうる
    pub(super) is_reaped: bool,
}

impl Process {
    /// SIGSTOP を送り、実際に止まったと OS が知らせるまで待つ。
    /// もう止まっているプロセスには呼ばない。2 回目の知らせは来ない。
    ///
    /// グループごと止めるときは、1 秒までしか待たない。
    /// vfork した子が exec の前に止まると、親は動かないが、止まったとも知らされないからである。
    ///
    /// # Errors
    /// 止まる前に終了していたとき。
    pub fn pause(&self) -> Result<()> {
        self.signal(Signal::STOP)?;
        let since = Instant::now();
        // 単独のプロセスなら `waitid` でブロックし、グループなら上限までポーリングする。
        let mut options = WaitIdOptions::STOPPED;
        options.set(WaitIdOptions::NOHANG, self.group_marker.is_some());
        while waitid(WaitId::Pid(self.pid()), options)?.is_none() && since.elapsed() < STOPPING {
            std::thread::sleep(Duration::from_millis(1));
        }
        Ok(())
    }

    /// SIGCONT を送る。
    ///
    /// # Errors
    /// 終了を待ったあとに呼んだとき。
    pub fn resume(&self) -> Result<()> {
        self.signal(Signal::CONT)
    }

    /// SIGKILL を送り、終了するまで待つ。もう終了していれば何もしない。
    pub fn kill(&mut self) {
        // 終了済みのプロセスには届かないことがあるが、目的は果たせているので、失敗は無視する。
        let _ = self.signal(Signal::KILL);
        // 子が自分のグループを抜けていても、終了させる。
        let _ = self.child.kill();
        let _ = self.wait();
    }

    /// 自分で終了するまで、時間の上限なしで待つ。
    ///
    /// # Errors
    /// OS から終了ステータスを受け取れないとき。
    pub fn wait(&mut self) -> Result<ExitStatus> {
        // 待ったあとの ID は、無関係のプロセスのものになりうる。
        // 片づけのシェルがそこへシグナルを送らないよう、先にファイルを消す。
        if let Some(marker) = self.group_marker.take() {
            let _ = std::fs::remove_file(marker);
        }
        self.is_reaped = true;
        Ok(self.child.wait()?)
    }

    /// ほかのシグナルを送るときに使うプロセス ID。
    /// 終了を待ったあとは、別のプロセスを指すことがある。
    #[must_use]
    pub fn pid(&self) -> Pid {
        Pid::from_child(&self.child)
    }

    /// もう終了しているか。プロセス ID は手放さないので、あとからグループにシグナルを送れる。
    pub fn has_exited(&mut self) -> bool {
        let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        // 動いている間だけ `Ok(None)` になる。終了を待ったあとはエラーになるので、終了に数える。
        !matches!(waitid(WaitId::Pid(self.pid()), options), Ok(None))
    }

    /// 自分のプロセスグループを持つならその全員に、持たなければ子だけに、`signal` を送る。
    fn signal(&self, signal: Signal) -> Result<()> {
        // 再利用された ID には送らない。
        if self.is_reaped {
            return Err(Errno::SRCH.into());
        }
        let send = if self.group_marker.is_some() { kill_process_group } else { kill_process };
        Ok(send(self.pid(), signal)?)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}
