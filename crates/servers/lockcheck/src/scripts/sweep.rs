//! スイープ。A の 1 つの操作が送るリクエストを数え、その 1 つに故障を起こす。
//!
//! TTL の数分の 1 だけ待つところは、リースを失効させずに、ライブラリに反応する時間を与えている。

use harness::sandbox::Trap;
use report_card::Client::{A, B, C};
use report_card::Fault;
use report_card::Scenario::*;
use report_card::protocol::{Capability, Kind, Op};

use super::{TRY, waiting};
use crate::case::{Sequel, Strike, Sweep};
use crate::trial::{DELIVERY, Trial, TrialResult};
use crate::wire;

/// 終わりのないリクエストの列(ポーリングやハートビート)のうち、狙う数の上限。
const PERIODIC: usize = 4;
/// 同じ故障を繰り返す回数。コネクションプールのよくある上限(5 から 20)を超える。
const REPEATS: usize = 24;

/// A の操作が終わったか。ライブラリが自分で送る延長は、終わりが見えないので、いつも `false`。
fn is_done(trial: &Trial) -> bool {
    trial.is_idle(A) && !trial.is_background()
}

impl Trial<'_> {
    /// A に操作をさせ、狙ったリクエストに故障を起こしてから、ロックを奪い合わせる。
    ///
    /// 故障を起こさないか、起こせなかった実行なら、届いたリクエストを `targets` に残す。
    pub(crate) fn sweep(&mut self, sweep: Sweep) -> TrialResult {
        let waiting_id = self.prepare()?;
        self.arm(sweep);
        // `Abandon` がキャンセルする操作の ID。
        let cancellable = match self.operation() {
            Some(op) => Some(self.send(A, op)),
            // `Wake` の準備で止めた A は、ここで再開する。ほかの筋書きの A は、止めていない。
            None => {
                self.resume(A);
                waiting_id
            }
        };

        // 故障のない実行では、リクエストを数えてから奪い合わせる。
        let Some(strike) = sweep.strike else {
            self.collect_targets(sweep.stumble)?;
            self.vacate()?;
            return self.contest(Sequel::Check);
        };

        // 狙ったリクエストをプロキシが捕まえるのを待ち、故障を起こす。
        self.observe(|it| it.has_caught(strike))?;
        if !self.has_caught(strike) {
            self.miss("狙ったリクエストが来なかった");
            self.targets = wire::busiest(&self.heard, sweep.stumble);
            return Ok(());
        }
        self.strike(strike, cancellable)?;
        self.contest(strike.sequel)
    }

    /// `strike` の狙うリクエストを、プロキシが捕まえたか。
    fn has_caught(&self, strike: Strike) -> bool {
        let trap = strike.nemesis.trap(self.scenario());
        self.heard.iter().any(|it| it.trap == Some(trap))
    }

    /// 操作の前の持ち主に、ロックを取得させる。
    fn seat_holder(&mut self) -> TrialResult {
        match self.scenario() {
            // 空いたロックの取得なので、持ち主はいない。
            Try => Ok(()),
            Busy | Takeover | Wait | Wake | Giveup => self.obtain(C),
            _ => {
                self.obtain(A)?;
                self.stop_renewing(A)
            }
        }
    }

    /// 操作の直前の状態を作る。A の待機が狙う操作になる `Wake` では、その ID を返す。
    fn prepare(&mut self) -> TrialResult<Option<u64>> {
        self.seat_holder()?;
        let ttl = self.ttl();
        match self.scenario() {
            Takeover => {
                self.stop_renewing(C)?;
                // 期限のないセッションは、止めても失効しない。
                let is_session = self.ready().kind == Kind::Session;
                self.inject_client_fault(
                    C,
                    if is_session { Fault::Kill } else { Fault::Pause },
                    None,
                )?;
                self.sleep(self.past_ttl() + self.ready().late())?;
            }
            Wake => {
                // 長い故障では、待機のタイムアウトも途中で来る。
                let id = self.send(A, waiting(ttl + self.ready().late()));
                self.sleep(ttl / 5)?;
                self.free_between_polls()?;
                return Ok(Some(id));
            }
            Giveup => {
                // タイムアウトの直前まで進める。
                self.send(A, waiting(ttl / 3));
                self.sleep(ttl / 3 - ttl / 40)?;
            }
            Unwind => {
                self.call(A, TRY)?;
                self.premise(self.caller(A).grants > 1, "再入できなかった");
            }
            // 期限を数え直す操作は、数え直さなかったときと差がつくまで待ってから送る。
            Renew | Reenter if self.can(Capability::Renew) => {
                self.sleep(self.ready().validity() * 2 / 5)?
            }
            // あとで書く値のもとを、故障の前に読ませておく。
            // `Renew` でここに来るのは、ライブラリが自分で延長するとき(`is_background`)だけである。
            Renew | Write => self.read(A)?,
            _ => {}
        }
        Ok(None)
    }

    /// 待っている A をポーリングの合間で一瞬止め、その間に C に解放させる。
    /// A の次のリクエストは、成功する取得のものになる。
    fn free_between_polls(&mut self) -> TrialResult {
        // 切れ目なく送るクライアントもあるので、合間を探す回数は限る。
        for _ in 0..10 {
            let before = self.proxy(A).requests();
            self.sleep(DELIVERY / 3)?;
            if self.proxy(A).requests() == before {
                break;
            }
        }
        self.suspend(A);
        self.release(C)
    }

    /// これから A に送る操作。待機の続きと、ライブラリが自分で送る延長では `None`。
    fn operation(&self) -> Option<Op> {
        match self.scenario() {
            Try | Busy | Takeover | Reenter => Some(TRY),
            // 故障の間も、そのあとの奪い合いの間も、待ち続けられる長さにする。
            Wait => Some(waiting(2 * self.lapse() + 2 * self.bound())),
            Renew if !self.is_background() => Some(Op::Renew),
            Release | Unwind => Some(Op::Release),
            Read => Some(Op::Read),
            Write => self.writing(A),
            _ => None,
        }
    }

    /// これから届くリクエストを 1 から数え、`sweep` の狙うものを捕まえる。
    fn arm(&mut self, Sweep { strike, stumble }: Sweep) {
        // 準備の間のリクエストは、プロキシから引き取って捨てる。
        self.listen();
        self.heard.clear();
        self.proxy(A).start_request();
        // 故障も手順の 1 手である。縮めた実行がその手を省くなら(`should_run` が偽)、捕まえない。
        if stumble > 0 && self.should_run(A, Trap::LoseReply) {
            self.proxy(A).arm(stumble, Trap::LoseReply);
        }
        let Some(Strike { nemesis, nth, node, .. }) = strike else { return };
        let trap = nemesis.trap(self.scenario());
        if !self.should_run(A, trap) {
            return;
        }
        // `nth` は、応答を捨てたリクエストの次から数える。
        match node {
            Some(node) => self.proxy(A).arm_node(node, stumble + nth, trap),
            None => self.proxy(A).arm(stumble + nth, trap),
        }
    }

    /// 狙うのが、ライブラリが自分で送る延長か。
    fn is_background(&self) -> bool {
        self.scenario() == Renew && !self.can(Capability::Renew)
    }

    /// 操作がリクエストを送り終えるか、`is_enough` が成り立つまで待つ。
    fn observe(&mut self, is_enough: impl Fn(&Trial) -> bool) -> TrialResult {
        if self.is_background() {
            // 延長の時機はライブラリが決めるので、1 回は送るはずの TTL の間、待つ。
            return self.wait(self.ttl(), is_enough).map(drop);
        }
        // `Wait` の取得は C が解放するまで戻らないので、短く切り上げる。
        let longest = if self.scenario() == Wait { self.ttl() / 4 } else { self.lapse() };
        self.wait(longest, |it| is_enough(it) || it.is_idle(A))?;
        // 応答のあとで、後始末を送るロックもある。
        self.wait(DELIVERY, is_enough).map(drop)
    }

    /// 故障を起こさずに、操作の送るリクエストを `targets` に集める。
    fn collect_targets(&mut self, stumble: usize) -> TrialResult {
        self.observe(|_| false)?;
        let scenario = self.scenario();
        // `Wake` では、遅れ(`late`)を宣言したロックを、ポーリングするものとみなす。
        let is_polling = scenario == Wait || (scenario == Wake && self.ready().late() > 0);
        self.targets = wire::busiest(&self.heard, stumble);
        if stumble == 0 && (is_polling || self.is_background()) {
            // 同じ種類のリクエストがまた現れたら、1 周している。
            let period = (0..self.targets.len()).find(|it| wire::is_repeated(&self.targets, *it));
            self.targets.truncate(period.unwrap_or(PERIODIC).min(PERIODIC));
        }
        // あきらめるときには、何も送らなくてよい。
        self.premise(!self.targets.is_empty() || scenario == Giveup, "狙えるリクエストがない");
        Ok(())
    }

    /// 前の持ち主の C に、ロックを手放させる。待っている A がいれば、先に取得する機会を与える。
    fn vacate(&mut self) -> TrialResult {
        // `Takeover` の C には故障を起こしてあるので、解放させられない。
        if self.scenario() == Takeover || !self.holds(C) {
            return Ok(());
        }
        // 解放の前に、C のロックが壊されていないかを B に試させる。
        self.probe(B, 0)?;
        self.release(C)?;
        self.await_reply(A, self.ttl() / 4).map(drop)
    }

    /// リクエストを捕まえたところから、B がロックを奪いにくる直前まで。
    /// `cancellable` は、A に送った操作の ID である。
    fn strike(&mut self, strike: Strike, cancellable: Option<u64>) -> TrialResult {
        use crate::case::Nemesis::*;

        let ttl = self.ttl();
        match strike.nemesis {
            PauseBefore if self.scenario() == Wait => {
                // 待っている間にセッションを失わせる。
                self.inject_client_fault(A, Fault::Pause, None)?;
                self.sleep(self.lapse())?;
                self.heal(A)?;
                self.sleep(self.past_ttl())?;
            }
            PauseBefore | PauseAfter => self.inject_client_fault(A, Fault::Pause, None)?,
            Kill => {
                // サーバーがリクエストを実行する間を置いてから、落とす。
                self.sleep(DELIVERY / 2)?;
                self.inject_client_fault(A, Fault::Kill, None)?;
            }
            // プロキシが止めたままにしておく。届けるのは、奪い合いのあとである。
            DelayRequest | DelayReply => {}
            // 止めたリクエストを接続ごと捨て、A が反応してから通信を戻す。
            DropRequest => {
                self.inject_client_fault(A, Fault::Cut, strike.node)?;
                self.wait(ttl / 3, is_done)?;
                self.heal(A)?;
            }
            // 故障はプロキシが起こし終えているので、A の反応を待つだけである。
            DropReply | Reject | OutOfMemory | ReadOnly | NoPrivilege => {
                self.wait(ttl / 4, is_done)?;
            }
            Repeat => self.repeat(strike)?,
            Leftover => {
                // 応答を捨てた取得の記録が、まだ失効しないうちに取得し直させる。
                self.sleep(ttl * 3 / 4)?;
                if self.is_idle(A) && !self.holds(A) {
                    self.call(A, TRY)?;
                }
            }
            // `overtake` は、途中で `vacate` を済ませる。
            Overtake => return self.overtake(),
            Slow => self.reply_late(ttl / 6)?,
            Slower => self.reply_late(ttl / 2)?,
            Abandon => self.abandon(cancellable)?,
        }
        self.vacate()
    }

    /// 応答を最長で `delay` だけ遅らせて届け、A が受け取ったところで通信を止める。
    fn reply_late(&mut self, delay: u64) -> TrialResult {
        self.wait(delay, is_done)?;
        self.heal(A)?;
        // 操作がまだ終わっていなければ、届くまでの時間に加えて、A が反応する時間も要る。
        let longest = if self.is_idle(A) { DELIVERY } else { self.ttl() / 8 };
        self.wait(longest, is_done)?;
        self.inject_client_fault(A, Fault::Isolate, None)
    }

    /// ID が `cancellable` の操作を A にやめさせてから、止めてあったものを届ける。
    fn abandon(&mut self, cancellable: Option<u64>) -> TrialResult {
        // ライブラリが自分で送る延長には ID がないので、解放でやめさせる。
        self.send(A, cancellable.map_or(Op::Release, |of| Op::Cancel { of }));
        self.await_reply(A, self.ttl() / 8)?;

        // ロックを空けてから、止めてあったものを、やめたはずの操作に遅れて届ける。
        self.vacate()?;
        self.heal(A)?;
        self.await_reply(A, self.ttl() / 4)?;
        self.sleep(DELIVERY)
    }

    /// 故障のたびに少しずつ漏れるもの(接続、スレッド、カウンター)を、尽きるまで溜める。
    fn repeat(&mut self, strike: Strike) -> TrialResult {
        // 1 回に時間のかかるロックでも実行が長引かないように、時間でも打ち切る。
        // 自動の延長は、TTL の半分までの間隔で来るのを待つ。
        let deadline = self.now() + self.ttl() * if self.is_background() { 13 } else { 8 };
        // 1 回目は、呼び出す側がもう起こしている。
        for _ in 1..REPEATS {
            self.settle(A)?;
            if self.is_background() {
                // 終わりの見えない延長は、プロキシが応答を捨てるまで待つ。
                self.sleep(DELIVERY)?;
            }
            self.heal(A)?;
            // 呼び出す側の延長は、拒否されるまで、持ったまま繰り返せる。
            if self.operation() != Some(Op::Renew) || self.caller(A).is_told {
                self.release(A)?;
            }
            if self.now() >= deadline {
                self.miss("故障を繰り返しきれなかった");
                break;
            }
            self.start(&[A])?;
            self.seat_holder()?;
            self.arm(Sweep { strike: Some(strike), stumble: 0 });
            match self.operation() {
                Some(op) => self.call(A, op)?,
                None => self.observe(|it| it.has_caught(strike))?,
            }
        }
        Ok(())
    }

    /// 止めてあるリクエストを、A の次の取得と書き込みに追い越させてから届ける。
    fn overtake(&mut self) -> TrialResult {
        // A の操作が、止めたリクエストを残したまま終われば、A に取得し直させる。
        self.await_reply(A, self.ttl() / 8)?;
        self.vacate()?;
        if self.await_reply(A, self.lapse())? {
            // 持ったまま行う操作では、取得し直すために、まず解放させる。
            if matches!(self.scenario(), Renew | Read | Write | Reenter | Unwind) {
                self.release(A)?;
            }
            self.probe(A, self.lapse())?;
        }
        self.premise(self.holds(A), "止めたリクエストを、次の取得が追い越さなかった");

        // 新しい取得のもとで書かせてから、古いリクエストを届ける。
        if self.is_idle(A) {
            self.update(A)?;
        }
        self.heal(A)?;
        self.sleep(DELIVERY)
    }
}
