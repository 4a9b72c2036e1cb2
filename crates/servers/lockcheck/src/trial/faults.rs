//! 故障を起こし、直し、その始まりと終わりを履歴に記録する。

use harness::sandbox::Trap;
use report_card::Client::{self, A, B, C};
use report_card::Fault::{self, *};
use report_card::{Event, Operation, Sent};

use super::{DELIVERY, Stop, Trial, TrialResult};
use crate::wire;

impl Trial<'_> {
    /// `client` が、故障として止められているか。
    pub(crate) fn is_paused(&self, client: Client) -> bool {
        self.faults.iter().any(|it| it.is_by(client) && it.fault() == Some(Pause))
    }

    /// `client` が、どのノードにも何も送れないか。
    pub(crate) fn is_silent(&self, client: Client) -> bool {
        self.faults.iter().any(|it| it.is_by(client) && it.is_silence())
    }

    /// A の書き込みを拒否し続けているノード。ノードが 1 つなら、番号は `None` である。
    pub(crate) fn refusing_nodes(&self) -> impl Iterator<Item = Option<usize>> {
        self.faults.iter().filter_map(|it| match it.event {
            Event::Fault { fault: Refuse, node, .. } => Some(node),
            _ => None,
        })
    }

    /// プロキシが見たリクエストを控え、捕まえたものは故障として記録する。捕まえるのは、A のものだけである。
    pub(crate) fn listen(&mut self) {
        for client in [B, C] {
            let heard = self.proxies[client as usize].take_heard();
            self.traffic.extend(heard.into_iter().map(|it| (client, it)));
        }
        let has_many_nodes = self.proxy(A).ports().len() > 1;
        for heard in self.proxy(A).take_heard() {
            self.traffic.push((A, heard.clone()));
            self.heard.push(heard.clone());
            let Some(trap) = heard.trap else { continue };
            let fault = match trap {
                Trap::Hold => HoldRequest,
                Trap::Strand => Strand,
                Trap::HoldReply => HoldReply,
                Trap::LoseReply => LoseReply,
                Trap::Reject(_) => Reject,
                Trap::Refuse(_) => Refuse,
            };
            // ノードが 1 つなら、履歴にノードの番号は書かない。
            let node = has_many_nodes.then_some(heard.node);
            // 続いている拒否は、最初のリクエストだけを記録する。
            if fault == Refuse && self.refusing_nodes().any(|it| it == node) {
                continue;
            }
            let request = wire::label(&heard.bytes, &self.name);
            let event = Event::Fault { client: Some(A), fault, node, request };
            let at = self.stamp(heard.at);
            match fault {
                // この 2 つは一瞬で終わり、直すものがない。
                LoseReply | Reject => self.run.record(at, at, event),
                _ => self.faults.push(Operation { called: at, completed: at, event }),
            }
        }
    }

    /// この実行でプロキシが見たリクエストのうち、読めるものを、届いた順に返す。
    pub(crate) fn requests(&self) -> Vec<Sent> {
        let mut requests = Vec::new();
        // 履歴を始める前のものは、起動したときか、前の実行のものである。
        for (client, heard) in self.traffic.iter().filter(|(_, it)| it.at >= self.clock) {
            let Some(text) = wire::line(&heard.bytes, &self.name) else { continue };
            requests.push(Sent {
                at: self.stamp(heard.at),
                client: *client,
                link: heard.connection,
                text,
                is_rejected: heard.trap.and_then(Trap::rejection).is_some(),
                during: None,
            });
        }
        requests.sort_by_key(|it| it.at);
        requests
    }

    /// `client` に故障を起こす。`node` を選べるのは、切断だけである。
    /// 停止と通信の故障は [`Trial::heal`] まで、時計のずれは [`Trial::heal_all`] まで続く。
    pub(crate) fn inject_client_fault(
        &mut self,
        client: Client,
        fault: Fault,
        node: Option<usize>,
    ) -> TrialResult {
        if !self.should_run(client, fault) {
            return Ok(());
        }
        let now = self.now();
        let event = |it| Event::Fault { client: Some(it), fault, node, request: String::new() };
        match fault {
            Kill => {
                self.remove_process(client, now, event);
                // 止めてあったものは、落ちたプロセスの接続とともに捨てる。
                self.proxy(client).cut();
                return self.heal(client);
            }
            Pause => self.suspend(client),
            Cut => self.cut(client, node),
            Clock(seconds) => self.set_wall_clock(seconds)?,
            Isolate => self.proxy(client).blackhole(),
            // リクエストの故障はプロキシが、サーバーの故障は `inject_server_fault` が起こす。ここでは起こせない。
            _ => return Err(Stop::Aborted),
        }
        self.faults.push(Operation { called: now, completed: now, event: event(client) });
        Ok(())
    }

    /// `client` と `node`(`None` ならすべて)の間の接続を切る。
    fn cut(&mut self, client: Client, node: Option<usize>) {
        match node {
            Some(node) => self.proxy(client).cut_node(node),
            None => self.proxy(client).cut(),
        }
        // 切った接続に止めてあったリクエストは、もう届かない。
        // 止めたリクエストがあるときに切るのはその接続なので、クライアントやノードでは絞らない。
        for row in &mut self.faults {
            if let Event::Fault { fault: held @ HoldRequest, .. } = &mut row.event {
                *held = LoseRequest;
            }
        }
    }

    /// A の壁時計を、正しい時刻から `seconds` 秒ずらす。ずらす用意がなければ、何もしない。
    fn set_wall_clock(&self, seconds: i64) -> std::io::Result<()> {
        self.wall_clock.as_ref().map_or(Ok(()), |it| it.set(seconds))
    }

    /// 履歴には残さずに、`client` を止める。
    /// 失敗するのは終了していたときで、それには次に待つときに気づく。
    pub(crate) fn suspend(&self, client: Client) {
        if let Some(adapter) = self.adapter(client) {
            let _ = adapter.process.pause();
        }
    }

    /// [`Trial::suspend`] で止めた `client` を、再開させる。
    pub(crate) fn resume(&self, client: Client) {
        if let Some(adapter) = self.adapter(client) {
            let _ = adapter.process.resume();
        }
    }

    /// `client` の通信を戻し、止めてあったものを届けてから、再開させる。時計は戻さない。
    pub(crate) fn heal(&mut self, client: Client) -> TrialResult {
        // 図で、直した結果が直す手より前に来ないよう、時刻を先に読む。
        let now = self.now();
        self.proxy(client).heal();
        // 捕まえてあったリクエストも故障に加えてから、通信の故障をまとめて終える。
        self.listen();
        self.close(client, now, |it| !matches!(it, Pause | Clock(_)));
        if self.is_paused(client) {
            // 届けたリクエストをサーバーが実行し終えるまで、止めたままにする。
            self.sleep(DELIVERY)?;
            self.close(client, self.now(), |it| it == Pause);
            self.resume(client);
        }
        Ok(())
    }

    /// すべての故障を直す。
    pub(crate) fn heal_all(&mut self) -> TrialResult {
        for client in Client::ALL {
            self.heal(client)?;
        }
        // `heal` のあとに残るのは、A の時計のずれだけである。
        self.set_wall_clock(0)?;
        self.close(A, self.now(), |_| true);
        Ok(())
    }

    /// `client` に続いている故障のうち、`is_over` なものが、時刻 `at` に終わったと記録する。
    fn close(&mut self, client: Client, at: u64, is_over: fn(Fault) -> bool) {
        let is_closed = |it: &mut Operation| it.is_by(client) && it.fault().is_some_and(is_over);
        for row in self.faults.extract_if(.., is_closed) {
            // `at` を読んだあとに捕まえたリクエストでも、終わりが始まりより前に来ないようにする。
            self.run.record(row.called, at.max(row.called), row.event);
        }
    }

    /// サーバーに故障を起こし、接続を受け付けるまで待つ。
    /// `node` が `None` なら、すべてのノードに起こす。サーバーを落とせなければ、`false` を返す。
    pub(crate) fn inject_server_fault(
        &mut self,
        fault: Fault,
        node: Option<usize>,
    ) -> TrialResult<bool> {
        // 手はクライアントごとに数えるので、サーバーの故障は A の手として扱う。
        if !self.should_run(A, fault) {
            return Ok(true);
        }
        let called = self.now();
        // 落としたサーバーのポートはほかのプロセスが使いうるので、戻るまで転送先をなくす。
        if node.is_none() {
            for proxy in &self.proxies {
                proxy.redirect(&[]);
            }
        }
        // `Restart` と `Wipe` は同じ操作である。記録が残るかは、起動のときの `Mode` で決まる。
        let recovered = match fault {
            Failover => self.server.fail_over().map(|()| true),
            _ => self.server.restart(node),
        };
        // ノードのアドレスは、再起動やフェイルオーバーで変わることがある。
        for proxy in &self.proxies {
            proxy.redirect(&self.server.nodes());
        }

        if let Ok(false) = recovered {
            self.miss("--start のコマンドを落としても、サーバーは動き続けた");
            return Ok(false);
        }
        let event = Event::Fault { client: None, fault, node, request: String::new() };
        self.run.record(called, self.now(), event);
        // サーバーが戻らなければ、エラーにはせず、ここまでの履歴を判定する。
        recovered.or(Err(Stop::Aborted))
    }
}
