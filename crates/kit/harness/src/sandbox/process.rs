//! 1 つの子プロセスに送るシグナル。

use std::process::{Child, ExitStatus};

use rustix::process::{
    Pid, Signal, WaitId, WaitIdOptions, kill_process, kill_process_group, waitid,
};

use super::error::Result;

/// サンドボックスの中で起動したプロセス。drop すると SIGKILL で終了させる。
#[derive(Debug)]
pub struct Process {
    pub(super) child: Child,
    /// 自分のプロセスグループを持ち、シグナルをグループの全員に送る。終了を待ったあとは `false`
    pub(super) leads_group: bool,
}

impl Process {
    /// SIGSTOP を送り、実際に止まったと OS が知らせるまで待つ。
    ///
    /// # Errors
    /// 止まる前に終了していたとき。
    pub fn pause(&self) -> Result<()> {
        self.signal(Signal::STOP)?;
        waitid(WaitId::Pid(self.pid()), WaitIdOptions::STOPPED)?;
        Ok(())
    }

    /// SIGCONT を送る。
    ///
    /// # Errors
    /// もう終了していたとき。
    pub fn resume(&self) -> Result<()> {
        self.signal(Signal::CONT)
    }

    /// SIGKILL を送り、終了するまで待つ。もう終了していれば何もしない。
    pub fn kill(&mut self) {
        if self.leads_group {
            let _ = self.signal(Signal::KILL);
        }
        let _ = self.child.kill();
        let _ = self.wait();
    }

    /// 自分で終了するまで、時間の上限なしで待つ。
    ///
    /// # Errors
    /// OS から終了ステータスを受け取れないとき。
    pub fn wait(&mut self) -> Result<ExitStatus> {
        self.leads_group = false;
        Ok(self.child.wait()?)
    }

    /// ほかのシグナルを送るときに使うプロセス ID。終了を待ったあとは、別のプロセスを指すことがある。
    #[must_use]
    pub fn pid(&self) -> Pid {
        Pid::from_child(&self.child)
    }

    /// もう終了しているか。プロセス ID は手放さないので、あとからグループにシグナルを送れる。
    pub fn has_exited(&mut self) -> bool {
        let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        !matches!(waitid(WaitId::Pid(self.pid()), options), Ok(None))
    }

    fn signal(&self, signal: Signal) -> Result<()> {
        let send = if self.leads_group { kill_process_group } else { kill_process };
        Ok(send(self.pid(), signal)?)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}
