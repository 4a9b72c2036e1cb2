//! 規則の見つけた違反に、履歴から証拠の行を選んで添える。

use super::{Judge, Tenure};
use crate::finding::{Finding, Problem};
use crate::protocol::Op;
use crate::run::Operation;

/// 規則の見つけた違反。
pub(super) struct Breach {
    pub problem: Problem,
    /// 違反が確定した時刻
    pub at: u64,
    /// マシンがどれだけ混んでいても、正しいロックでは起こりえないか
    is_firm: bool,
    /// 規則が根拠にした行。最初の行が、害の現れたクライアントのものである
    proof: Vec<Operation>,
}

impl Breach {
    /// `row` が完了したときに確定した違反。
    pub(super) fn new(problem: Problem, row: &Operation) -> Breach {
        Breach { problem, at: row.completed, is_firm: false, proof: vec![row.clone()] }
    }

    /// 根拠に `rows` を加える。
    pub(super) fn citing<'a>(mut self, rows: impl IntoIterator<Item = &'a Operation>) -> Breach {
        self.proof.extend(rows.into_iter().cloned());
        self
    }

    /// マシンがどれだけ混んでいても、正しいロックでは起こりえないかを記す。
    pub(super) fn firm_if(self, is_firm: bool) -> Breach {
        Breach { is_firm, ..self }
    }
}

impl Judge<'_> {
    /// `breach` に、証拠の行を添える。根拠の最初の行にクライアントがなければ `None`。
    pub(super) fn finding(&self, breach: Breach) -> Option<Finding> {
        let Breach { problem, at, is_firm, proof } = breach;
        // 違反が確定したあとに始まった行は、証拠にならない。
        let rows = self.run.operations.iter().filter(|row| row.called <= at);

        // 証拠の中心は、規則の根拠と、故障である。
        let core: Vec<_> =
            rows.clone().filter(|row| proof.contains(row) || self.is_disturbed(row)).collect();

        // それだけでは誰がいつ持っていたかが分からないので、関わった持ち主の、
        // 取得から解放までを足す。
        let involved: Vec<_> =
            self.tenures.iter().filter(|it| self.is_involved(it, &core)).collect();
        let is_shown = |row: &&Operation| {
            let moves_lock = row.is_acquire() || row.is(Op::Release) || row.is_lost();
            core.contains(row) || (moves_lock && involved.iter().any(|it| it.includes(row)))
        };

        // 誤ったロックは、拒否された取得や延長の中でもキーを壊す。直前の取得からは、繰り返しだけを省く。
        let since = self.last_grant_before(&proof);
        let mut witness: Vec<Operation> = Vec::new();
        for row in rows {
            if is_shown(&row) || (row.completed >= since && !self.run.repeats(&witness, row)) {
                witness.push(row.clone());
            }
        }
        Some(Finding {
            problem,
            case: self.run.case.clone(),
            ttl_ms: self.run.ready.ttl_ms,
            client: proof.first()?.client()?,
            at,
            is_firm,
            requests: self.run.requests_of(&witness, at),
            witness,
            // 縮小は動かし直して行うので、判定の時点では空である。
            shrunk: Default::default(),
        })
    }

    /// 根拠の行 `proof` のどれよりも遅くない、最後の取得を呼んだ時刻。なければ 0。
    fn last_grant_before(&self, proof: &[Operation]) -> u64 {
        let first = proof.iter().map(|row| row.called).min().unwrap_or(0);
        let grants = self.run.operations.iter().filter(|row| row.is_grant() && row.called <= first);
        grants.map(|row| row.called).max().unwrap_or(0)
    }

    /// 故障、終了、キャンセルか、途中で故障にあった操作か。
    fn is_disturbed(&self, row: &Operation) -> bool {
        row.is_death() || row.is_cancel() || self.run.faults().any(|fault| row.is_hit_by(fault))
    }

    /// `tenure` が `core` の行を含むか、`core` の故障のときに続いていたか、その次の区間か。
    /// `core` の取得が待つ間に手放した区間も、関わっている。
    fn is_involved(&self, tenure: &Tenure, core: &[&Operation]) -> bool {
        let meets = |fault: &Operation| {
            let is_next = self.first_after(fault).is_some_and(|it| it.grant == tenure.grant);
            is_next || tenure.spans(fault.called)
        };
        let frees = |row: &Operation| row.waits() && row.is_going(tenure.left);
        core.iter().any(|row| tenure.includes(row) || frees(row) || (row.is_fault() && meets(row)))
    }
}
