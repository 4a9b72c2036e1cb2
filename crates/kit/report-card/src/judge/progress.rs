//! 誰も持っていないロックは決めた時間のうちに取得でき、どの操作も戻ってくる。

use sim::Client;

use super::tenure::Tenure;
use super::{Breach, Judge};
use crate::finding::Problem::*;
use crate::protocol::Op::*;
use crate::protocol::{Answer, Kind};
use crate::run::{Event, Operation};

impl Judge<'_> {
    /// 空いているはずのロックを、`last` まで求め続けても取得できなかった。
    pub(super) fn blockage(&self, client: Client, last: &Operation) -> Option<Breach> {
        let run = self.run;
        let until = refused_until(last)?;
        let asked = self.asking_since(client, last);
        // いちばん短い上限は、故障のない解放のあとのものである。
        let prompt = run.ready.late() + run.ready.backoff_ms * 1000 + run.ttl() / 2;
        if until <= asked + prompt || self.may_be_busy(client, until) {
            return None;
        }

        // 取得できなくてもよい理由が、最後になくなったときから数える。
        let excused_until = |row: &&Operation| self.excused_until(client, row, until);
        let excuse = run.operations.iter().max_by_key(excused_until)?;
        let since = asked.max(excused_until(&excuse));
        let problem = if last.waits() {
            Unwoken
        } else if last.is_refusal() && self.is_tidy(client, until) {
            Unreleased
        } else {
            NeverFree
        };
        let limit = if problem == Unreleased { prompt } else { self.patience(client, until) };
        if until <= since + limit {
            return None;
        }

        let first = run.by(client).find(|row| row.is_acquire() && row.completed >= since);
        Some(Breach::new(problem, last).citing(first).citing([excuse]))
    }

    /// `client` が、間を空けずに `last` まで続けた取得の、最初の時刻。
    fn asking_since(&self, client: Client, last: &Operation) -> u64 {
        let mut since = last.called;
        let earlier =
            self.run.by(client).filter(|row| row.is_acquire() && row.called < last.called);
        for row in earlier.rev() {
            // 長く間が空いていれば、その間にロックが空いた可能性がある。
            if row.is_grant() || row.completed + self.run.ttl() / 2 < since {
                break;
            }
            since = row.called;
        }
        since
    }

    /// `client` の取得と応答を待つ上限。故障が及んでいれば、接続し直す時間も与える。
    fn patience(&self, client: Client, at: u64) -> u64 {
        let bound = self.run.ready.bound();
        if self.run.is_hurt(client, at) { 2 * bound } else { bound }
    }

    /// 時刻 `at` に、`client` が取得できなくてもよい理由(持ち主か故障)が続いているか。
    fn may_be_busy(&self, client: Client, at: u64) -> bool {
        let run = self.run;
        // 期限のあるロックは、持ち主が黙ったままでも空かなければならない。
        let must_lapse = |other: Client| {
            let is_silent = run.faults_on(other).any(|it| it.is_silence() && it.is_going(at));
            is_silent && other != client && run.ready.kind != Kind::Session
        };
        if run.faults().any(|it| it.is_going(at) && !it.client().is_some_and(must_lapse)) {
            return true;
        }

        Client::ALL.into_iter().any(|other| {
            let Some(grant) = self.unreleased(other, at) else { return false };
            let mut rivals = run.grants().filter(|it| !it.is_by(other));
            let is_replaced = rivals.any(|it| it.called > grant.completed && it.completed < at);
            // 呼び出す側が延長するリースは、延長の行のほうを、取得できない理由に数える。
            let is_over = run.ready.kind == Kind::Lease || must_lapse(other) || is_replaced;
            other == client || !is_over
        })
    }

    /// `row` のせいで `client` が取得できなかった可能性のある、`until` までの最後の時刻。関係のない行なら 0。
    fn excused_until(&self, client: Client, row: &Operation, until: u64) -> u64 {
        if self.has_timed_out(client, row) {
            return row.completed.min(until);
        }
        if row.is_fault() && row.is_going(until) {
            return row.called;
        }
        // 本人の失敗した取得と、問い合わせのほかは、どの操作もロックを取ったか延ばした可能性がある。
        let is_own_failure = row.is_by(client) && row.is_acquire() && !row.is_grant();
        if is_own_failure || row.is(Check) || row.completed >= until { 0 } else { row.completed }
    }

    /// 故障がないのにタイムアウトした取得か。サーバーが遅れただけで、ロックを取った可能性がある。
    fn has_timed_out(&self, client: Client, row: &Operation) -> bool {
        let since = row.called.saturating_sub(self.run.ready.bound());
        row.is(Acquire { wait_ms: 0 })
            && row.answered(Answer::Unknown)
            && row.duration() > self.run.ttl() / 10
            && !self.run.is_hurt_between(client, since, row.completed)
    }

    /// 時刻 `at` までに故障がなく、どの取得も解放を終えていて、サーバーに何も残っていないはずか。
    fn is_tidy(&self, client: Client, at: u64) -> bool {
        let may_linger = |row: &Operation| {
            if row.is_grant() {
                return row.is_going(at);
            }
            // 拒否された取得は、待ち行列に跡を残してよい。待たない取得も、時間がかかっていれば並んでいる。
            let may_queue =
                !row.is_by(client) || row.waits() || row.duration() > self.run.ttl() / 5;
            row.is_acquire() && may_queue
        };
        let mut rows = self.run.operations.iter().filter(|row| row.called < at);
        if rows.any(|row| row.is_fault() || may_linger(row)) {
            return false;
        }
        Client::ALL.into_iter().all(|it| self.unreleased(it, at).is_none())
    }

    /// `client` が時刻 `at` までに解放を終えていない、最後の取得。
    fn unreleased(&self, client: Client, at: u64) -> Option<&Operation> {
        let mut grants = Vec::new();
        for row in self.run.by(client).filter(|it| it.completed < at) {
            if row.is_grant() {
                grants.push(row);
            } else if row.is(Release) {
                grants.pop();
            } else if row.is_death() {
                grants.clear();
            }
        }
        grants.pop()
    }

    /// 操作が戻らなかったか、待機が指定の長さの半分より前に終わった。
    pub(super) fn timing(&self, client: Client, row: &Operation) -> Option<Breach> {
        let run = self.run;
        let at = row.completed;
        let wait = if let Acquire { wait_ms } = row.op()? { wait_ms * 1000 } else { 0 };
        if row.duration() < wait / 2 {
            let is_excused = run.is_hurt(client, at) || run.by(client).any(Operation::is_cancel);
            if is_excused || !row.has_failed() {
                return None;
            }
            return Some(Breach::new(Impatient, row));
        }

        // 待つ時間が過ぎ、どの故障も直ったときから数える。
        let faults = run.faults().filter(|fault| fault.called < at);
        let due = faults.map(|fault| fault.completed).fold(row.called + wait, u64::max);
        if at <= due + self.patience(client, at) {
            return None;
        }
        let problem = if row.waits() { Overstay } else { Hang };
        Some(Breach::new(problem, row))
    }

    /// 故障も失効もないのに、アダプターが終了した。
    pub(super) fn crash(&self, client: Client, row: &Operation) -> Option<Breach> {
        let run = self.run;
        let at = row.completed;
        if !matches!(row.event, Event::Exited { .. }) || run.is_hurt(client, at) {
            return None;
        }

        // ロックを失った疑いがあるときに終了するのは、正しい設計である。
        let has_lapsed = |it: &Tenure| {
            let last_moment = it.left.min(at).saturating_sub(1).max(it.start);
            it.start < at && (it.told <= at || !it.is_secure(run, last_moment))
        };
        if self.tenures.iter().any(has_lapsed) {
            return None;
        }
        let request = run.by(client).rfind(|it| it.called < row.called && it.op().is_some());
        Some(Breach::new(Died, row).citing(request))
    }
}

/// 取得 `row` から分かる、ロックを得られなかった最後の時刻。
fn refused_until(row: &Operation) -> Option<u64> {
    if !row.is_acquire() {
        return None;
    }
    if row.waits() || row.reply().is_none() {
        return Some(row.completed);
    }
    // 待たない取得は、呼んだ直後に拒否された可能性がある。
    if row.is_grant() { None } else { Some(row.called) }
}
