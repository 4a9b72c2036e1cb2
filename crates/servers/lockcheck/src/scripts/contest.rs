//! どの故障のあとにも続く、ロックの奪い合い。
//!
//! A が故障した側、B が奪う側、C が B のロックを確かめる側である。

use std::iter::repeat_n;

use report_card::Client::{A, B, C};
use report_card::Fault;
use report_card::protocol::{Kind, Op};

use super::{TRY, waiting};
use crate::case::Sequel::{self, *};
use crate::trial::{DELIVERY, Trial, TrialResult};

impl Trial<'_> {
    /// 故障が続いている A から B がロックを奪い、A を戻して、古い持ち主にできることをすべてさせる。
    pub(crate) fn contest(&mut self, sequel: Sequel) -> TrialResult {
        let is_taken = self.take_over(sequel)?;
        if is_taken {
            self.act_as_successor(sequel)?;
        } else if sequel != Check {
            // 既定の `Check` は、A がロックを失わない実行にも使う。ほかは、奪えるのが前提である。
            self.miss("A からロックを奪えなかった");
        }
        if self.refusing_nodes().next().is_some() {
            self.act_while_rejected()?;
        }
        self.act_as_stale_holder(sequel, is_taken)?;
        self.verify(sequel)
    }

    /// 書き込みを拒否されたままの A に、延長、解放、取得の順にさせる。
    fn act_while_rejected(&mut self) -> TrialResult {
        let grants = self.caller(A).grants;
        let renewal = (grants > 0 && self.supports(Op::Renew)).then_some(Op::Renew);
        for op in renewal.into_iter().chain(repeat_n(Op::Release, grants)).chain([TRY]) {
            // 通るまでリトライするロックは、故障が直るまで戻らない。
            if !self.is_idle(A) {
                break;
            }
            self.send(A, op);
            self.await_reply(A, self.ttl() / 4)?;
        }
        Ok(())
    }

    /// B に取得を試させ、奪えたかを返す。空くはずのロックなら、空くまで試す。
    fn take_over(&mut self, sequel: Sequel) -> TrialResult<bool> {
        // 落ちた A のロックは、空くはずである。
        // 黙っただけなら、期限のないセッションは空かなくてよい。
        let must_lapse =
            !self.is_alive(A) || (self.is_silent(A) && self.ready().kind != Kind::Session);
        if !must_lapse {
            return self.probe(B, self.lapse());
        }
        if sequel == Waiter {
            self.call(B, waiting(2 * self.bound()))?;
        }
        self.probe(B, self.longest_wait())
    }

    /// B が新しい持ち主として働く。A には、故障が続いているうちに、失ったと気づく機会を与える。
    fn act_as_successor(&mut self, sequel: Sequel) -> TrialResult {
        let is_running = !self.is_paused(A);
        let can_check = self.is_idle_holder(A) && self.supports(Op::Check);
        if is_running && can_check && sequel == Check {
            // サーバーに尋ねるロックは、故障が直るまで答えないので、応答は待たない。
            self.send(A, Op::Check);
        }
        self.read(B)?;
        // `Early` では、A に先に書かせるため、B の書き込みを `verify` まで遅らせる。
        if sequel != Early {
            self.write(B)?;
        }
        if is_running {
            self.await_notice()?;
        }
        if matches!(sequel, Vacant | Idle) {
            self.release(B)?;
        }
        // `Idle` では、誰も持っていないまま長く置いてから、A を戻す。
        if sequel == Idle {
            self.sleep(self.long())?;
        }
        Ok(())
    }

    /// A の故障を直し、持っているつもりのまま、すべての操作をさせる。
    /// `is_taken` は、故障の間に B がロックを奪えたかである。
    pub(crate) fn act_as_stale_holder(&mut self, sequel: Sequel, is_taken: bool) -> TrialResult {
        let unsent = self.queue_first_op(sequel);
        self.heal(A)?;
        // 待つ取得は、B が解放するまで戻らない。
        let has_replied = self.await_reply(A, self.ttl())?;
        if has_replied && self.holds(A) {
            self.act_as_zombie(unsent, is_taken)?;
            return self.retire_zombie(sequel, is_taken);
        }
        // A にさせる操作がなくても、止めてあったリクエストが実行されるまでは待つ。
        self.sleep(DELIVERY)
    }

    /// 戻った A の最初の操作を決め、A が止まっていれば先に送る。
    /// まだ送っていない操作があれば、それを返す。
    fn queue_first_op(&mut self, sequel: Sequel) -> Option<Op> {
        let op = match sequel {
            Check => Op::Check,
            Release => Op::Release,
            Renew => Op::Renew,
            Write | Early => self.writing(A)?,
            Reenter => TRY,
            // ほかの続きは、A の最初の操作を指定しない。
            _ => return None,
        };
        // 再開の前に送っておけば、ライブラリのスレッドが気づくより先に実行されうる。
        if self.is_paused(A) && self.is_idle_holder(A) && self.supports(op) {
            self.send(A, op);
            return None;
        }
        Some(op)
    }

    /// 戻った A に、`first`、問い合わせ、延長、書き込みの順にさせる。
    fn act_as_zombie(&mut self, first: Option<Op>, is_taken: bool) -> TrialResult {
        if let Some(op) = first {
            self.call(A, op)?;
        }
        // 止めてあったリクエストの結果が、サーバーに反映されてから先へ進む。
        self.sleep(DELIVERY)?;
        // まだ奪えていなければ、B にもう一度だけ試させる。
        if !is_taken {
            self.probe(B, 0)?;
        }
        if is_taken || self.holds(B) {
            self.await_notice()?;
        }
        for op in [Op::Check, Op::Renew] {
            if self.holds(A) {
                self.call(A, op)?;
            }
        }
        self.write_late()
    }

    /// ロックを奪われた A に、遅れて解放させる。`Orphan` では、その前に持ち主を B から C に替える。
    fn retire_zombie(&mut self, sequel: Sequel, is_taken: bool) -> TrialResult {
        if sequel == Orphan && self.holds(B) {
            self.inject_client_fault(B, Fault::Kill, None)?;
            self.obtain(C)?;
        }
        // 最後まで持ち主だった A は、ほかのクライアントが確かめてから解放する。
        if is_taken || self.holds(B) || self.holds(C) { self.release(A) } else { Ok(()) }
    }

    /// 書いていなければ書く。1 回目は、切れていた接続のせいでエラーになることがある。
    fn write_late(&mut self) -> TrialResult {
        if self.caller(A).has_written || !self.holds(A) {
            return Ok(());
        }
        if self.caller(A).read.is_none() {
            self.read(A)?;
        }
        let Some(write) = self.writing(A) else { return Ok(()) };
        self.call(A, write)?;
        if self.has_failed(A) { self.call(A, write) } else { Ok(()) }
    }

    /// 今の持ち主のロックと書き込みが、残っているかを確かめる。
    fn verify(&mut self, sequel: Sequel) -> TrialResult {
        if self.holds(B) {
            // `act_as_successor` で遅らせた書き込みである。
            if sequel == Early {
                self.write(B)?;
            }
            self.read(B)?;
        }
        // 筋書き `Scenario::Takeover` では、前の持ち主の C が止めてある。
        if self.is_paused(C) {
            self.heal(C)?;
            self.release(C)?;
        }
        // 持ち主がいれば、C は取得できないはずである。
        // リトライの間隔(TTL の 4 分の 1 まで)より長く試す。
        self.probe(C, self.ttl() / 3)?;
        for client in [A, B] {
            if self.is_idle_holder(client) {
                self.call(client, Op::Check)?;
            }
        }
        Ok(())
    }
}
