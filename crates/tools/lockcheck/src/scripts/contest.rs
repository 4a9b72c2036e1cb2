//! どの故障のあとにも続く、ロックの奪い合い。A が故障した側、B が奪う側、C が B のロックを確かめる側である。

use report_card::Client::{A, B, C};
use report_card::Fault;
use report_card::protocol::{Kind, Op};

use super::moves::{TRY, waiting};
use crate::case::Sequel;
use crate::trial::{DELIVERY, Step, Trial};

impl Trial<'_> {
    /// 故障が続いている A から B がロックを奪い、A を戻して、古い持ち主にできることをすべてさせる。
    pub fn contest(&mut self, sequel: Sequel) -> Step {
        let is_taken = self.take_over(sequel)?;
        if is_taken {
            self.succeed(sequel)?;
        } else if sequel != Sequel::Check {
            self.miss("A からロックを奪えなかった");
        }
        self.haunt(sequel, is_taken)?;
        self.verify(sequel)
    }

    /// B に取得を試させ、奪えたかを返す。空くはずのロックなら、空くまで試す。
    fn take_over(&mut self, sequel: Sequel) -> Step<bool> {
        let must_lapse =
            !self.is_alive(A) || self.is_silent(A) && self.ready().kind != Kind::Session;
        if !must_lapse {
            return self.probe(B, self.lapse());
        }
        if sequel == Sequel::Waiter {
            self.call(B, waiting(2 * self.ready().bound()))?;
        }
        self.probe(B, self.eternity())
    }

    /// B が新しい持ち主として働く。A には、故障が続いているうちに、失ったと気づく機会を与える。
    fn succeed(&mut self, sequel: Sequel) -> Step {
        let is_running = !self.is_paused(A);
        if is_running && sequel == Sequel::Check && self.is_reachable() && self.supports(Op::Check)
        {
            // サーバーに尋ねるロックは、故障が直るまで答えない。
            self.send(A, Op::Check);
        }
        self.read(B)?;
        if sequel != Sequel::Early {
            self.write(B)?;
        }
        if is_running {
            self.await_notice()?;
        }
        if matches!(sequel, Sequel::Vacant | Sequel::Idle) {
            self.release(B)?;
        }
        if sequel == Sequel::Idle {
            self.sleep(self.long())?;
        }
        Ok(())
    }

    /// A が持っているつもりで、次の操作を受け取れるか。
    fn is_reachable(&self) -> bool {
        self.holds(A) && self.is_idle(A)
    }

    /// A の故障を直し、持っているつもりのまま、すべての操作をさせる。
    pub fn haunt(&mut self, sequel: Sequel, is_taken: bool) -> Step {
        let mut first = self.first_op(sequel).filter(|op| self.supports(*op));
        // 再開の前に送っておけば、ライブラリのスレッドが気づくより先に実行されうる。
        if self.is_paused(A)
            && self.is_reachable()
            && let Some(op) = first.take()
        {
            self.send(A, op);
        }
        self.heal(A)?;
        // 待つ取得は、B が解放するまで戻らない。
        if !self.await_reply(A, self.ttl())? || !self.holds(A) {
            return self.sleep(DELIVERY);
        }

        if let Some(op) = first {
            self.call(A, op)?;
        }
        self.sleep(DELIVERY)?;
        if is_taken || self.probe(B, 0)? {
            self.await_notice()?;
        }
        for op in [Op::Check, Op::Renew] {
            if self.holds(A) {
                self.call(A, op)?;
            }
        }
        self.write_late()?;

        if sequel == Sequel::Orphan && self.holds(B) {
            self.injure(B, Fault::Kill, None)?;
            self.obtain(C)?;
        }
        // 最後まで持ち主だった A は、ほかのクライアントが確かめてから解放する。
        if self.holds(B) || self.holds(C) || is_taken { self.release(A) } else { Ok(()) }
    }

    /// 戻った A に、最初にさせる操作。
    fn first_op(&self, sequel: Sequel) -> Option<Op> {
        match sequel {
            Sequel::Check => Some(Op::Check),
            Sequel::Release => Some(Op::Release),
            Sequel::Renew => Some(Op::Renew),
            Sequel::Write | Sequel::Early => self.writing(A),
            Sequel::Reenter => Some(TRY),
            _ => None,
        }
    }

    /// 書いていなければ書く。1 回目は、切れていた接続のせいでエラーになることがある。
    fn write_late(&mut self) -> Step {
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
    fn verify(&mut self, sequel: Sequel) -> Step {
        if self.holds(B) {
            if sequel == Sequel::Early {
                self.write(B)?;
            }
            self.read(B)?;
        }
        // `takeover` では、前の持ち主の C が止めてある。
        if self.is_paused(C) {
            self.heal(C)?;
            self.release(C)?;
        }
        self.probe(C, self.ttl() / 3)?;
        for client in [A, B] {
            if self.holds(client) && self.is_idle(client) {
                self.call(client, Op::Check)?;
            }
        }
        Ok(())
    }
}
