//! どの実行のあとにも行う、1 つの判定。規則は履歴とアダプターの宣言だけを見て、手順は知らない。
//!
//! まず、クライアントが有効な持ち主だと言い切れる区間(`tenure`)を求める。次に、履歴の 1 行ごと、
//! 区間の 1 つごとに規則を当てる。規則はどれも、違反でないと分かったところで `None` を返す。

mod exclusion;
mod notice;
mod progress;
mod resource;
mod tenure;
mod witness;

use model_types::Client;

use self::tenure::{Tenure, tenures};
use self::witness::Breach;
use crate::finding::Finding;
use crate::finding::Guarantee::{self, *};
use crate::protocol::Answer;
use crate::protocol::Op::*;
use crate::run::{Operation, Run};

/// 履歴と、そこから求めた持ち主の区間。
struct Judge<'a> {
    run: &'a Run,
    tenures: Vec<Tenure>,
}

/// `run` の、保証ごとの最初の違反。
#[must_use]
pub fn judge(run: &Run) -> Vec<Finding> {
    let judge = Judge { run, tenures: tenures(run) };
    let mut findings = Vec::new();
    // 違反をもう数えない保証
    let mut settled = Vec::new();
    for breach in judge.breaches() {
        let guarantee = breach.problem.guarantee();
        if !settled.contains(&guarantee) {
            findings.extend(judge.finding(breach));
        }
        // ロックそのものが壊れたあとの違反は、その結果なので数えない。
        if guarantee.is_vital() {
            break;
        }
        settled.push(guarantee);
        // トークンが誤っていれば、正しい資源も誤る。
        if guarantee == Tokens {
            settled.push(Resource);
        }
    }
    findings
}

/// `run` の中に、破れる機会のあった保証。
pub(crate) fn exercised(run: &Run) -> impl Iterator<Item = Guarantee> {
    let judge = Judge { run, tenures: tenures(run) };
    Guarantee::ALL.into_iter().filter(move |it| judge.was_at_stake(*it))
}

/// `run` で、故障がないのにロックを失ったと知らせるまでの、いちばん短い時間(ミリ秒)。
pub(crate) fn lost_after(run: &Run) -> Option<u64> {
    let judge = Judge { run, tenures: tenures(run) };
    let held = |it: &Tenure| Some((judge.faultless_loss(it)?.completed - it.start) / 1_000);
    judge.tenures.iter().filter_map(held).min()
}

impl Judge<'_> {
    /// すべての違反を、確定した順に返す。
    fn breaches(&self) -> Vec<Breach> {
        let mut breaches = Vec::new();
        for client in Client::ALL {
            for row in self.run.by(client) {
                breaches.extend(self.impossible_result(client, row));
                breaches.extend(self.blockage(client, row));
                breaches.extend(self.early_timeout(client, row));
                breaches.extend(self.hang(client, row));
            }
        }
        for tenure in &self.tenures {
            breaches.extend(self.needless_loss(tenure));
            breaches.extend(self.token_order(tenure));
            breaches.extend(self.silence(tenure));
        }
        breaches.sort_by_key(|it| it.at);
        breaches
    }

    /// `row` の結果が、正しいロックにはありえないものなら、その違反。
    fn impossible_result(&self, client: Client, row: &Operation) -> Option<Breach> {
        // 操作でない行のうち、違反になりうるのは、アダプターの終了だけである。
        let Some(op) = row.op() else { return self.crash(client, row) };
        match (op, row.reply()?.r) {
            (Acquire { .. }, Answer::Yes) => self.overlap(client, row),
            (Renew, Answer::Yes) => self.revival(client, row),
            (Check, Answer::Yes) => self.false_confidence(client, row),
            (Read | Write { .. }, _) => self.access(row),
            _ => None,
        }
    }

    /// `guarantee` が破れうる場面があったか。なければ、違反がなくても合格とは呼べない。
    fn was_at_stake(&self, guarantee: Guarantee) -> bool {
        let run = self.run;
        let mut rows = run.operations.iter();
        let has_rival = |row: &Operation| {
            row.client().is_some_and(|client| self.rival_at(client, row.completed).is_some())
        };
        match guarantee {
            Exclusion | Term => rows.any(|row| row.is_acquire() && has_rival(row)),
            // 順序を比べるには、トークンが 2 つ要る。
            Tokens => rows.filter_map(Operation::token).count() > 1,
            Resource => rows.any(|row| row.written().is_some() && has_rival(row)),
            Notice => {
                run.ready.can_notice()
                    && self.tenures.iter().any(|it| self.next_holder(it).is_some())
            }
            Recovery => run.faults().any(|fault| self.first_after(fault).is_some()),
            Waiting => rows.any(Operation::waits),
        }
    }

    /// `fault` が始まってから呼んだ取得で始まる、最初の区間。
    fn first_after(&self, fault: &Operation) -> Option<&Tenure> {
        self.tenures.iter().find(|it| it.grant.called > fault.called)
    }

    /// 時刻 `at` に有効な持ち主である、`client` でないクライアントの区間。
    fn rival_at(&self, client: Client, at: u64) -> Option<&Tenure> {
        self.tenures.iter().rfind(|it| it.client != client && it.holds(at))
    }
}
