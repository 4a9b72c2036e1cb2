//! 読者のコードやコンパイラを、独立したプロセスグループで動かす。
//!
//! Windows にはプロセスグループがないので、何もしない。

use std::process::Command;

#[cfg(unix)]
use rustix::process::{Pid, Signal, kill_process_group};

/// 子と、子が起動したプロセス。drop すると、すべてに SIGKILL を送る。
#[derive(Debug)]
pub struct ProcessGroup {
    /// リーダーのプロセス ID。グループの ID でもある。終了済みなら `None`
    #[cfg_attr(not(unix), expect(dead_code, reason = "プロセスグループのない OS もある"))]
    leader: Option<u32>,
}

impl ProcessGroup {
    /// `command` が、新しいプロセスグループのリーダーとして起動するようにする。
    #[cfg_attr(not(unix), expect(unused_variables))]
    pub fn configure(command: &mut Command) {
        // 0 は、子自身のプロセス ID をグループの ID にするという指定である。
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
    }

    /// [`ProcessGroup::configure`] して起動した子のグループ。
    /// `leader` は子のプロセス ID で、終了済みなら `None`。
    #[must_use]
    pub fn of(leader: Option<u32>) -> ProcessGroup {
        ProcessGroup { leader }
    }

    /// 子の使うメモリを `bytes` までに限る。限れるのは Linux だけで、ほかでは何もしない。
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables))]
    pub fn limit_memory(&self, bytes: u64) {
        #[cfg(target_os = "linux")]
        if let Some(pid) = self.pid() {
            use rustix::process::{Resource, Rlimit, prlimit};
            let limit = Rlimit { current: Some(bytes), maximum: Some(bytes) };
            // 上限を置けない環境でも、子は動かせる。
            let _ = prlimit(Some(pid), Resource::Data, limit);
        }
    }

    #[cfg(unix)]
    fn pid(&self) -> Option<Pid> {
        Pid::from_raw(self.leader?.try_into().ok()?)
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // 失敗するのは、もう誰も残っていないときである。
        #[cfg(unix)]
        if let Some(leader) = self.pid() {
            let _ = kill_process_group(leader, Signal::KILL);
        }
    }
}
