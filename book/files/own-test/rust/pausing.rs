use std::cell::Cell;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::Duration;

use anyhow::{Context, Result};

/// これだけ進まなければ、相手を待っているとみなす。
pub const WAIT: Duration = Duration::from_secs(5);
const LIMIT: Duration = Duration::from_secs(30);

thread_local! {
    static STOP: Cell<Option<(Sender<()>, Receiver<()>)>> = const { Cell::new(None) };
}

/// ワーカーのスレッドを、1 回だけ止める。
pub fn pause() {
    if let Some((paused, resumed)) = STOP.take() {
        let _ = paused.send(());
        let _ = resumed.recv();
    }
}

pub struct Worker {
    pub is_paused: bool,
    resume: Sender<()>,
    done: Receiver<Result<bool>>,
    is_done: bool,
}

impl Worker {
    pub fn start(work: impl FnOnce() -> Result<bool> + Send + 'static) -> Result<Worker> {
        let (pause, paused) = channel();
        let (resume, resumed) = channel();
        let (finish, done) = channel();
        std::thread::spawn(move || {
            STOP.set(Some((pause, resumed)));
            finish.send(work())
        });
        let is_paused = paused.recv_timeout(WAIT).is_ok();
        let mut worker = Worker { is_paused, resume, done, is_done: false };
        worker.wait(Duration::ZERO)?;
        Ok(worker)
    }

    pub fn resume(&mut self) -> Result<()> {
        let _ = self.resume.send(());
        self.wait(WAIT)
    }

    pub fn finish(mut self) -> Result<()> {
        self.wait(LIMIT)?;
        anyhow::ensure!(self.is_done, "ワーカーが終わらない");
        Ok(())
    }

    fn wait(&mut self, time: Duration) -> Result<()> {
        let received = self.done.recv_timeout(time);
        if self.is_done || matches!(received, Err(RecvTimeoutError::Timeout)) {
            return Ok(());
        }
        self.is_done = true;
        received.context("ワーカーがパニックした")?.context("想定外のエラー")?;
        Ok(())
    }
}
