//! どの手順も使う、クライアントの動き。結果が正しいかどうかは、ここでは判断しない。
//!
//! 時間の単位は、どれもマイクロ秒である。

use report_card::Client::{self, A, B, C};
use report_card::Fault;
use report_card::protocol::{Answer, Capability, Kind, Op};

use crate::trial::{Stop, Trial, TrialResult};

/// 待たない取得。
pub(crate) const TRY: Op = Op::Acquire { wait_ms: 0 };

/// `duration` マイクロ秒まで待つ取得。
pub(crate) fn waiting(duration: u64) -> Op {
    Op::Acquire { wait_ms: duration / 1000 }
}

impl Trial<'_> {
    /// アダプターが宣言した TTL。
    pub(crate) fn ttl(&self) -> u64 {
        self.ready().ttl()
    }

    /// 延長されないリースの期限を、確実に過ぎる長さ。TTL に 1 割を足す。
    pub(crate) fn past_ttl(&self) -> u64 {
        self.ttl() * 11 / 10
    }

    /// 延長されないロックなら、空いているはずの長さ。
    pub(crate) fn lapse(&self) -> u64 {
        // TTL に 4 分の 1 の余裕を足す。セッションでは、余裕をその倍にする。
        let quarters = if self.ready().kind == Kind::Session { 6 } else { 5 };
        self.ttl() * quarters / 4 + self.ready().late()
    }

    /// ロックが空くことと、応答を待つ上限。
    pub(crate) fn bound(&self) -> u64 {
        self.ready().bound()
    }

    /// 事実上の無期限。これだけ待つ前に、判定が違反を見つけて、実行をやめさせるはずである。
    pub(crate) fn longest_wait(&self) -> u64 {
        8 * self.bound()
    }

    /// アダプターが `capability` を宣言しているか。
    pub(crate) fn can(&self, capability: Capability) -> bool {
        self.ready().can(capability)
    }

    /// 場合の前提 `is_met` が崩れていれば、その理由 `otherwise` を記録する。
    pub(crate) fn premise(&mut self, is_met: bool, otherwise: &'static str) {
        if !is_met {
            self.miss(otherwise);
        }
    }

    /// 解放していない取得があるか。失効していても、本人は持っているつもりである。
    pub(crate) fn holds(&self, client: Client) -> bool {
        self.caller(client).grants > 0
    }

    /// `client` が持っているつもりで、次の操作を受け取れるか。
    pub(crate) fn is_idle_holder(&self, client: Client) -> bool {
        self.holds(client) && self.is_idle(client)
    }

    /// `is_done` が成り立つまで待つ。いつまでも成り立たなければ、実行をやめる。
    fn insist_on(&mut self, is_done: impl Fn(&Trial) -> bool) -> TrialResult {
        if self.wait(self.longest_wait(), is_done)? { Ok(()) } else { Err(Stop::Aborted) }
    }

    /// `client` の操作が終わるまで待つ。
    pub(crate) fn settle(&mut self, client: Client) -> TrialResult {
        self.insist_on(|trial| trial.is_idle(client))
    }

    /// `client` の操作が終わるのを、`longest` まで待ち、終わったかを返す。
    pub(crate) fn await_reply(&mut self, client: Client, longest: u64) -> TrialResult<bool> {
        self.wait(longest, |trial| trial.is_idle(client))
    }

    /// `op` を送り、応答を待つ。宣言にない操作は送らない。
    pub(crate) fn call(&mut self, client: Client, op: Op) -> TrialResult {
        if self.supports(op) {
            self.settle(client)?;
            self.send(client, op);
            self.settle(client)?;
        }
        Ok(())
    }

    /// `op` が、宣言にある操作か。
    pub(crate) fn supports(&self, op: Op) -> bool {
        match op {
            Op::Renew => self.can(Capability::Renew),
            Op::Check => self.can(Capability::Check),
            Op::Read | Op::Write { .. } => self.can(Capability::Write),
            _ => true,
        }
    }

    /// `duration` の間、少なくとも 1 回は取得を試し、持っているかを返す。成功すれば、持ち続ける。
    ///
    /// `duration` が 0 なら、1 回だけ試す。すでに持っていれば、何も送らない。
    pub(crate) fn probe(&mut self, client: Client, duration: u64) -> TrialResult<bool> {
        if self.seeks(client) {
            self.pursue(client, duration)?;
        }
        Ok(self.holds(client))
    }

    /// 取得できるまで試し、持ち続ける。いつまでも取得できなければ、実行をやめる。
    pub(crate) fn obtain(&mut self, client: Client) -> TrialResult {
        // 縮めた実行で省いた取得は、失敗には数えない。
        if !self.seeks(client) {
            return Ok(());
        }
        self.pursue(client, self.longest_wait())?;
        if self.holds(client) { Ok(()) } else { Err(Stop::Aborted) }
    }

    /// 手順の 1 手として、`client` に取得を試させるか。
    fn seeks(&mut self, client: Client) -> bool {
        if self.holds(client) {
            self.step_log.pass_acquisition(client);
            return true;
        }
        self.should_run(client, TRY)
    }

    /// [`Trial::probe`] と [`Trial::obtain`] の、取得の繰り返し。
    ///
    /// 呼び出す側が全体を 1 手と数えるので、個々の取得は、手に数えない `transmit` で送る。
    fn pursue(&mut self, client: Client, duration: u64) -> TrialResult {
        // 起動にかかる時間は、`duration` に含めない。
        self.start(&[client])?;
        let ttl = self.ttl();
        let deadline = self.now() + duration;
        while !self.holds(client) {
            // ロックを失うと、終了するクライアントもある。
            self.start(&[client])?;
            let sent = self.now();
            if self.is_idle(client) {
                self.transmit(client, TRY);
            }
            // 残りの時間が短くても、応答は TTL の間は待つ。
            self.await_reply(client, deadline.saturating_sub(sent).max(ttl))?;
            if self.holds(client) || self.now() >= deadline {
                break;
            }
            // 1 回の取得が重いロックほど、間を空ける。かかった時間の 2 倍を目安にする。
            let interval = 2 * (self.now() - sent);
            // 判定は、この間隔が TTL の 4 分の 1 を超えないことを前提にしている。
            self.sleep(interval.clamp(ttl / 20, ttl / 4))?;
        }
        self.schedule_renewal(client);
        Ok(())
    }

    /// 呼び出す側が延長するリースなら、延長を予定する。送るのは [`Trial::wait`] である。
    fn schedule_renewal(&mut self, client: Client) {
        if self.ready().kind == Kind::Lease && self.can(Capability::Renew) {
            // ここで決めるのは、最初の延長の時刻だけである。2 回目からは `Trial::renew` が決める。
            let next = self.now() + self.ready().validity() / 4;
            self.caller_mut(client).renews_at.get_or_insert(next);
        }
    }

    /// 延長を送るのをやめる。
    pub(crate) fn stop_renewing(&mut self, client: Client) -> TrialResult {
        self.caller_mut(client).renews_at = None;
        self.settle(client)
    }

    /// A の延長をやめさせ、ロックを奪える故障を起こす。動いたまま奪われる故障があれば、それを選ぶ。
    pub(crate) fn silence(&mut self) -> TrialResult {
        let fault = if self.server.nodes().is_empty() {
            // 接続するノードがなければ、通信には故障を起こせない。
            Fault::Pause
        } else if self.ready().kind == Kind::Session {
            // 接続が残っている間は、セッションが終わらないことがある。
            Fault::Cut
        } else {
            Fault::Isolate
        };
        self.stop_renewing(A)?;
        self.inject_client_fault(A, fault, None)
    }

    /// 取得した回数だけ解放する。エラーになっても、やり直さない。
    pub(crate) fn release(&mut self, client: Client) -> TrialResult {
        for _ in 0..self.caller(client).grants {
            self.call(client, Op::Release)?;
        }
        Ok(())
    }

    /// 持っているつもりなら、資源を読む。
    pub(crate) fn read(&mut self, client: Client) -> TrialResult {
        if self.holds(client) { self.call(client, Op::Read) } else { Ok(()) }
    }

    /// 最後に読んだ値をもとにした書き込み。
    /// 足す数を変えてあるので、値から、誰の書き込みが残ったかが分かる。
    pub(crate) fn writing(&self, client: Client) -> Option<Op> {
        // A、B、C の順に並ぶ。
        let addend = [3, 5, 7][client as usize];
        self.caller(client).read.map(|read| Op::Write { value: read.saturating_add(addend) })
    }

    /// 読んだ値があれば、資源に書く。
    pub(crate) fn write(&mut self, client: Client) -> TrialResult {
        self.writing(client).map_or(Ok(()), |op| self.call(client, op))
    }

    /// 読んで、書く。
    pub(crate) fn update(&mut self, client: Client) -> TrialResult {
        self.read(client)?;
        self.write(client)
    }

    /// 取得し、読み書きして、解放する。
    pub(crate) fn cycle(&mut self, client: Client) -> TrialResult {
        self.obtain(client)?;
        self.update(client)?;
        self.release(client)
    }

    /// `client` が、失ったと知らされたか、終了したか。
    pub(crate) fn has_noticed(&self, client: Client) -> bool {
        self.caller(client).is_told || !self.holds(client)
    }

    /// `lost` を宣言したロックなら、A の通知を待つ。
    pub(crate) fn await_notice(&mut self) -> TrialResult {
        if self.can(Capability::Lost) {
            // 期限まで気づかないロックもあるので、TTL にその半分の余裕を足す。
            self.wait(self.ttl() * 3 / 2, |trial| trial.has_noticed(A))?;
        }
        Ok(())
    }

    /// 最後の操作が、エラーになったか。
    pub(crate) fn has_failed(&self, client: Client) -> bool {
        self.caller(client).reply.as_ref().is_some_and(|it| it.r == Answer::Unknown)
    }

    /// 故障を直し、全員に解放させる。
    /// 待っていたクライアントが取得したら、ほかが割り込めないことも試す。
    pub(crate) fn wind_down(&mut self) -> TrialResult {
        self.heal_all()?;
        // 1 周ごとに、解放か、応答待ちの操作が片づく。新しい取得を送るのは割り込みだけなので、
        // その回数を限れば、ループは終わる。
        let mut challenges_left = Client::ALL.len();
        while Client::ALL.iter().any(|&it| self.holds(it) || !self.is_idle(it)) {
            for client in Client::ALL {
                self.release(client)?;
            }
            if let Some(rival) = self.await_handover()?
                && challenges_left > 0
            {
                challenges_left -= 1;
                self.cut_in(rival)?;
            }
        }
        Ok(())
    }

    /// 応答待ちの操作があれば、どれかが終わるまで待つ。
    /// 待っていたクライアントが取得していたら、手の空いていたクライアントを、割り込む役として返す。
    fn await_handover(&mut self) -> TrialResult<Option<Client>> {
        // 割り込ませる役は、故障を受けることの少ない C から選ぶ。
        let (idle, busy): (Vec<Client>, Vec<_>) =
            [C, B, A].into_iter().partition(|&it| self.is_idle(it));
        if busy.is_empty() {
            return Ok(None);
        }
        self.insist_on(|trial| busy.iter().any(|&it| trial.is_idle(it)))?;
        let has_winner = busy.iter().any(|&it| self.holds(it));
        Ok(if has_winner { idle.first().copied() } else { None })
    }

    /// 取得されたばかりのロックに、`rival` を割り込ませる。
    fn cut_in(&mut self, rival: Client) -> TrialResult {
        // リースの最初の期限をまたぐように、TTL より長く試す。
        self.probe(rival, self.ttl() * 5 / 4).map(drop)
    }
}
