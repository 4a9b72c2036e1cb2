//! 有効な持ち主は 1 人だけで、期限までは持ち続けられる。

use model_types::Client;

use super::{Breach, Judge, Tenure};
use crate::finding::Problem::{self, *};
use crate::protocol::Op::*;
use crate::protocol::{Answer, Kind};
use crate::run::{Fault, Operation};

impl Judge<'_> {
    /// 有効な持ち主がいる間に、ほかのクライアントの取得が成功した。
    pub(super) fn overlap(&self, client: Client, grant: &Operation) -> Option<Breach> {
        let Operation { called, completed, .. } = *grant;
        let holder = self.rival_at(client, completed)?;

        // 持ち主の取得が、この取得の期限よりあとなら、
        // 失効したあとで応答が届いただけの可能性がある。
        let is_in_term = holder.start < called + self.run.term();
        // それでも、応答の時点で本人も有効な持ち主なら、2 人は重なっている。
        let holds_too = self.tenures.iter().any(|it| it.client == client && it.holds(completed));
        if !is_in_term && !holds_too {
            return None;
        }

        // 故障のあとの猶予の間は、失ったことをまだ知らなくてもよい。
        let is_in_grace = self.grace(client, completed).is_some_and(|end| called < end);
        // 本人が解放していない区間(`outer`)の中で呼んだなら、この取得は再入である。
        let breach = match self.tenures.iter().rfind(|it| it.start < called && it.includes(grant)) {
            // 失ったとまだ知りようのないクライアントの再入は、責められない。
            Some(outer) if outer.told > called && is_in_grace => return None,
            Some(outer) => Breach::new(Reentered, grant).citing([&outer.grant]),
            None => self.takeover(holder, grant),
        };

        // どちらも自分の期限の中にいれば、マシンの遅れでは説明できない。
        let promise = holder.term_at(completed);
        let is_firm = is_in_term && promise.is_some();
        Some(breach.citing([&holder.grant]).citing(promise).firm_if(is_firm))
    }

    /// `grant` までに、`holder` のロックは消されたのか、初めから効いていないのか、早く切れたのか。
    fn takeover(&self, holder: &Tenure, grant: &Operation) -> Breach {
        let run = self.run;
        let at = grant.completed;
        // サーバーに書けない間に成功した取得は、ロックが消えていたことを示さない。
        let is_barrier = |it: &Operation| it.is_silence() || it.fault() == Some(Fault::Refuse);
        if run.faults().any(|it| it.client() == grant.client() && is_barrier(it) && it.is_going(at))
        {
            return Breach::new(Overlap, grant);
        }

        // 「直前」や「すぐに」とみなす長さ。lockcheck が取得を繰り返す、最長の間隔である。
        // 違反であることはもう決まっていて、この値は、破れ方の名前と証拠を選ぶだけである。
        let brief = run.ttl() / 4;
        // 持ち主の取得から、`grant` を呼ぶまでに終わった行を調べる。
        let between = holder.start..grant.called;
        let mut rows = run.operations.iter().filter(|row| between.contains(&row.completed));

        // 最後に取得が拒否されたときには、ロックはまだあった。
        // 消した操作は、そのあとか、`grant` の直前にある。拒否がなければ、初めから疑う。
        let refusal = rows.clone().rfind(|row| row.is_refusal());
        let just_before = grant.called.saturating_sub(brief);
        let since = refusal.map_or(holder.start, |row| row.called).min(just_before);
        if let Some(culprit) = rows.rfind(|row| row.completed >= since && may_erase(row, holder)) {
            return Breach::new(Robbed, grant).citing([culprit]);
        }

        // 故障がないのに、すぐに、あるいは 1 度も拒否されずに取得できたなら、
        // ロックは初めから効いていない。
        let is_sudden = at < holder.start + brief || (refusal.is_none() && !grant.waits());
        let is_hurt =
            run.faults_on(holder.client).any(|fault| (holder.start..at).contains(&fault.called));
        if is_sudden && !is_hurt {
            return Breach::new(Overlap, grant);
        }

        // 自動で延長するロックが、最初の期限を過ぎてから空いたなら、期限ではなく延長の誤りである。
        let is_early = run.ready.kind == Kind::Lease || holder.term_at(at).is_some();
        let problem = if is_early { Early } else { Unrenewed };
        Breach::new(problem, grant).citing(refusal)
    }

    /// ほかに持ち主がいるのに、延長が成功した。
    ///
    /// 延長の成功は、送った時刻から TTL の間、ロックが途切れないことを意味する。
    /// 応答が遅れても、これは変わらない。
    pub(super) fn revival(&self, client: Client, renewal: &Operation) -> Option<Breach> {
        // 応答が期限より遅れたなら、期限のあとに渡ったことは責められない。
        let deadline = renewal.completed.min(renewal.called + self.run.term());
        self.false_claim(Revived, client, renewal, deadline)
    }

    /// `client` が `claim` で持っていると答えたロックは、`deadline` までにほかへ渡っていた。
    pub(super) fn false_claim(
        &self,
        problem: Problem,
        client: Client,
        claim: &Operation,
        deadline: u64,
    ) -> Option<Breach> {
        // 本人の最後の取得を探す。エラーになった取得も、ロックを取った可能性がある。
        let mut earlier = self.run.by(client).filter(|row| row.called < claim.called);
        let own = earlier.rfind(|row| row.is_acquire() && !row.is_refusal());

        // そのあとで取得したか、いま有効な持ち主であるクライアントがいれば、ロックは渡っている。
        let is_later = |it: &Tenure| own.is_none_or(|own| own.completed <= it.grant.called);
        let mut rivals =
            self.tenures.iter().filter(|it| it.client != client && it.start <= deadline);
        let rival = rivals.rfind(|it| is_later(it) || it.holds(claim.completed))?;

        // 取得の順序か、相手の期限から言えることは、マシンの遅れでは説明できない。
        let is_firm = is_later(rival) || rival.term_at(claim.completed).is_some();
        Some(Breach::new(problem, claim).citing(own).citing([&rival.grant]).firm_if(is_firm))
    }

    /// 故障がないのに、ロックを失ったと知らせた行。
    pub(super) fn faultless_loss(&self, tenure: &Tenure) -> Option<&Operation> {
        let run = self.run;
        // 失ったおそれを示す、本人の最初の行を探す。再入のエラーは、知らせに数えない。
        let mut own = run.by(tenure.client).filter(|row| row.called >= tenure.start);
        let notice = own.find(|row| !row.is_acquire() && tenure.warning(run, row).is_some())?;
        tenure.is_secure(run, notice.completed).then_some(notice)
    }

    /// その知らせが、早すぎた。
    pub(super) fn needless_loss(&self, tenure: &Tenure) -> Option<Breach> {
        let run = self.run;
        let notice = self.faultless_loss(tenure)?;

        // 持ち続ける長さに上限を置くロックもあるので、TTL の 3 倍を過ぎてからは、
        // 知らせれば手放してよい。違反にはせず、成績表が、その時間を合格に添える。
        // 3 倍まで続けば、延長が繰り返し効くことは確かめられている。
        let at = notice.completed;
        if at >= tenure.start + 3 * run.ttl() {
            return None;
        }

        // ほかのクライアントの解放が消したのかを、さかのぼって調べる。
        for row in run.operations.iter().rev() {
            if row.is_by(tenure.client) || !(tenure.start..at).contains(&row.called) {
                continue;
            }
            // 取得が拒否されたときには、ロックはまだあった。それより前の解放は、消していない。
            if row.is_refusal() {
                break;
            }
            if row.is(Release) && row.answered(Answer::Yes) {
                return Some(Breach::new(Erased, notice).citing([row]));
            }
        }
        Some(Breach::new(Dropped, notice))
    }
}

/// `row` は、`holder` のロックを消した可能性があるか。
fn may_erase(row: &Operation, holder: &Tenure) -> bool {
    // 問い合わせ、資源の読み書き、拒否された取得は、ロックを消さないものとする。
    let is_harmless = row.is(Check) || row.is_access() || row.is_refusal();
    let is_by_rival = row.client().is_some_and(|it| it != holder.client);
    // 解放と、遅れて届いたリクエストは、持ち主自身のものでも疑う。
    row.is(Release) || row.is_delay() || (is_by_rival && !is_harmless)
}
