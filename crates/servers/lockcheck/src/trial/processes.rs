//! アダプターのプロセスの、起動から終了まで。

use std::process::Command;
use std::sync::atomic::Ordering::SeqCst;

use report_card::Client::{self, A};
use report_card::{Event, Scenario};

use super::{Caller, TICK, Trial, TrialResult};
use crate::adapter::Adapter;
use crate::clock::WallClock;
use crate::error::{Error, Result};

impl Trial<'_> {
    /// `clients` のうち動いていないものを起動し、ready を書くまで待つ。
    pub(crate) fn start(&mut self, clients: &[Client]) -> TrialResult {
        let absent = clients.iter().filter(|it| !self.is_alive(**it)).count();
        if absent == 0 {
            return Ok(());
        }
        // 同時に起動する組の数を限る。
        // 実行の途中で起動し直す 1 つのクライアントは、順番を待たせない。
        let setup = self.setup;
        let admit = |count: usize| (count < setup.cores || absent == 1).then_some(count + 1);
        // 空きの確認と確保を、1 回の不可分な更新で行う。空きがなければ、待ってやり直す。
        #[allow(deprecated, reason = "後継の try_update は、rust-version より新しい")]
        while setup.starting.fetch_update(SeqCst, SeqCst, admit).is_err() {
            self.sleep(TICK)?;
        }
        // 起動に失敗しても、確保した分は返す。
        let launched = self.launch(clients);
        setup.starting.fetch_sub(1, SeqCst);
        launched
    }

    /// [`Trial::start`] の、順番が来てからの処理。
    fn launch(&mut self, clients: &[Client]) -> TrialResult {
        for &client in clients {
            if !self.is_alive(client) {
                self.spawn(self.host(client))?;
            }
        }

        // 全員を起動してから待つことで、起動にかかる時間を重ねる。
        let patience = self.setup.options.patience;
        self.wait(patience.as_micros() as u64, |trial| trial.latecomer().is_none())?;
        let Some(late) = self.latecomer() else { return Ok(()) };
        Err(Error::NeverReady(patience.as_secs(), late.last_output()).into())
    }

    /// まだ ready を書いていないアダプター。
    fn latecomer(&self) -> Option<&Adapter> {
        self.adapters.iter().flatten().find(|it| !it.is_ready)
    }

    /// `client` のプロセスを起動する。接続先や TTL は、環境変数で渡す。
    fn spawn(&mut self, client: Client) -> Result<()> {
        let ports = self.proxy(client).ports().iter();
        let addresses: Vec<_> = ports.map(|port| format!("127.0.0.1:{port}")).collect();
        std::fs::create_dir_all(self.directory())?;
        let mut command = Command::new(&self.setup.command[0]);
        command
            .args(&self.setup.command[1..])
            .env("LOCK_ADDRS", addresses.join(","))
            .env("LOCK_NAME", &self.name)
            .env("LOCK_TTL_MS", self.ttl_ms.to_string())
            .env("LOCK_CLIENT", client.to_string())
            .env("LOCK_DIR", self.directory())
            // SIGKILL で落としたアダプターは、自分の一時ファイルを消せない。
            .env("TMPDIR", &self.server.directory);

        // この番号で、前に落としたプロセスの行と見分ける。
        self.last_id += 1;
        // 壁時計をずらすのは A だけで、そのファイルはプロセスごとに作り直す。
        if client == A {
            self.wall_clock = None;
            if self.scenario() == Scenario::Clock {
                let path = self.server.directory.join(format!("{}_{}", self.name, self.last_id));
                self.wall_clock = Some(WallClock::install(&mut command, &path)?);
            }
        }
        let mut adapter =
            Adapter::spawn(&self.server.sandbox(), command, self.last_id, &self.sender)?;
        adapter.seen = self.now();
        self.adapters[client as usize] = Some(adapter);
        Ok(())
    }

    /// 自分で終了したアダプターがあれば、記録する。
    pub(crate) fn inspect(&mut self) -> TrialResult {
        self.server.try_check()?;
        for host in Client::ALL {
            let now = self.now();
            let Some(adapter) = &mut self.adapters[host as usize] else { continue };
            if adapter.process.has_exited() {
                self.record_exit(host)?;
            } else {
                adapter.seen = now;
            }
        }
        Ok(())
    }

    /// 終了した `host` の出力を読み終えてから、その終了を記録する。
    fn record_exit(&mut self, host: Client) -> TrialResult {
        if let Some(adapter) = &mut self.adapters[host as usize] {
            adapter.finish_reading();
        }
        while let Ok(message) = self.receiver.try_recv() {
            self.receive(message)?;
        }
        let Some(adapter) = &self.adapters[host as usize] else { return Ok(()) };
        let output = adapter.last_output();
        if !adapter.is_ready {
            return Err(Error::ExitedEarly(output).into());
        }
        // 終了した時刻は分からないので、最後に動いていた時刻から今までの間とする。
        self.remove_process(host, adapter.seen, |client| Event::Exited {
            client,
            output: output.clone(),
        });
        Ok(())
    }

    /// `host` のプロセスをなくし、そこで動いていたクライアントが、
    /// `since` から今までの間に終わったと記録する。記録する出来事は、`death` が作る。
    pub(crate) fn remove_process(
        &mut self,
        host: Client,
        since: u64,
        death: impl Fn(Client) -> Event,
    ) {
        self.adapters[host as usize] = None;
        let now = self.now();
        for client in Client::ALL {
            if self.host(client) != host {
                continue;
            }
            // 応答を待っていた操作は、応答のないまま終わったものとして記録する。
            for request in self.pending.values().filter(|it| it.is_by(client)) {
                self.run.record(request.called, now, request.event.clone());
            }
            self.pending.retain(|_, it| !it.is_by(client));
            self.run.record(since, now, death(client));
            *self.caller_mut(client) = Caller::default();
        }
    }
}
