//! トークンは取得の順に増え、資源は古い書き込みだけを拒否する。

use std::collections::BTreeSet;

use super::{Breach, Judge, Tenure};
use crate::finding::Problem::{LateToken, LostUpdate, Refused, TokenOrder};
use crate::protocol::Answer;
use crate::run::{Event, Fault, Operation};

impl Judge<'_> {
    /// 1 つのノードだけが記録を失ったか。
    /// 資源やカウンターがそのノードにあっても、ロックの誤りではない。
    fn has_lost_node(&self) -> bool {
        let mut faults = self.run.faults();
        faults.any(|it| matches!(it.event, Event::Fault { fault: Fault::Wipe, node: Some(_), .. }))
    }

    /// `second` のトークンが、先に応答の届いた取得のものと、順序が合わない。
    pub(super) fn token_order(&self, second: &Tenure) -> Option<Breach> {
        if self.has_lost_node() {
            return None;
        }
        let earlier = self.tenures.iter().filter(|it| it.start < second.start);
        earlier.rev().find_map(|first| self.compare_tokens(first, second))
    }

    /// 応答が `first`、`second` の順に届いた 2 つの取得の、トークンを比べる。
    fn compare_tokens(&self, first: &Tenure, second: &Tenure) -> Option<Breach> {
        let first_token = first.grant.token()?;
        let second_token = second.grant.token()?;
        let at = second.start;
        let breach = |problem| Breach::new(problem, &second.grant).citing([&first.grant]);

        // 有効な持ち主がいる間に届いた成功の応答は、その持ち主より前の取得のものである。
        // トークンも小さいはずだ。
        if second_token > first_token && first.holds(at) {
            return Some(breach(LateToken).firm_if(first.term_at(at).is_some()));
        }

        // 故障のせいで残ったロックには、同じクライアントが再入してよい。
        let may_reenter = first.client == second.client && self.run.is_hurt(second.client, at);
        // 増えていれば正しい。再入なら、同じトークンでもよい。
        if second_token > first_token || (second_token == first_token && may_reenter) {
            return None;
        }

        // 2 つの取得が重なっていれば、`second` のほうが先に実行され、応答だけが遅れた可能性がある。
        // トークンが同じか、2 つが重なっていなければ、応答の遅れでは説明できない。
        let is_firm = second_token == first_token || first.start <= second.grant.called;
        if !is_firm && !second.holds(at) {
            return None;
        }
        Some(breach(TokenOrder).firm_if(is_firm))
    }

    /// 資源の読み書き `row` が、書き込みの消失か、持ち主の拒否を示している。
    pub(super) fn access(&self, row: &Operation) -> Option<Breach> {
        if self.has_lost_node() {
            return None;
        }
        if row.has_failed() {
            return self.refusal(row);
        }
        // 書き込みの消失は、あとの読み取りで分かる。`row` が書き込みなら、`None` になる。
        self.lost_update(row)
    }

    /// 書き込み `write` のもとになった読み取り。同じクライアントの、直前の成功した読み取りである。
    fn basis(&self, write: &Operation) -> Option<&Operation> {
        // 履歴は、呼んだ時刻の順に並んでいる。
        let earlier = self.run.operations.partition_point(|it| it.called < write.called);
        let mut rows = self.run.operations[..earlier].iter();
        rows.rfind(|it| it.client() == write.client() && it.value().is_some())
    }

    /// `read` の値のもとになった書き込みをさかのぼっても、
    /// その前に受理された書き込みに行き当たらない。
    fn lost_update(&self, read: &Operation) -> Option<Breach> {
        // 読んだ値と、そのもとになった値
        let mut lineage = BTreeSet::from([read.value()?]);
        let rows = self.run.operations.iter().rev().filter(|row| row.called < read.completed);
        // 読んだ値を書いた書き込み
        let survivor = rows.clone().find(|row| row.written() == read.value());
        // 新しい書き込みから古いほうへ、もとになった値をたどる。
        for write in rows {
            let Some(value) = write.written() else { continue };
            if lineage.contains(&value) {
                lineage.extend(self.basis(write).and_then(Operation::value));
                continue;
            }
            // エラーになった書き込みと、読み取りに重なった書き込みは、見えなくてもよい。
            if write.answered(Answer::Yes) && write.completed <= read.called {
                // 証拠は、消えた書き込みと残った書き込み、それぞれのもとになった読み取りである。
                let writes = [write].into_iter().chain(survivor);
                let reads = writes.clone().filter_map(|it| self.basis(it));
                let breach = Breach::new(LostUpdate, read).citing(writes).citing(reads);
                return Some(breach.firm_if(true));
            }
        }
        None
    }

    /// 故障もほかの書き手もないのに、持ち主の読み書きが失敗した。
    fn refusal(&self, row: &Operation) -> Option<Breach> {
        let at = row.completed;
        let tenure = self.tenures.iter().find(|it| it.includes(row) && it.holds(at))?;
        // バージョンやトークンを比べる資源は、ほかのクライアントが触れたあとなら、
        // 持ち主も拒否してよい。
        let interferes = |it: &Operation| {
            let may_write = it.is_fault() || (it.is_access() && !it.answered(Answer::No));
            may_write
                && !it.is_by(tenure.client)
                && it.called < at
                && it.completed > tenure.grant.called
        };
        if self.run.operations.iter().any(interferes) || !tenure.is_secure(self.run, at) {
            return None;
        }
        Some(Breach::new(Refused, row))
    }
}
