//! 同じ違反を 1 つにまとめる規則と、履歴が証明している原因。
//!
//! 同じ破れ方をする欠陥はいくつもあるので、破れ方から原因を推し量ることはしない。

use std::mem::{Discriminant, discriminant};

use self::Setting::*;
use crate::finding::Finding;
use crate::finding::Problem::{self, *};
use crate::protocol::Answer;
use crate::protocol::Op::{self, Release, Renew};
use crate::run::{Fault, Operation, Sent};

/// 違反が起きるのに要った条件。
#[derive(PartialEq)]
enum Setting<'a> {
    /// 故障はなかった
    Faultless,
    /// クライアントの停止や切断
    Blunt,
    /// この種類の操作のリクエストを狙った故障。ライブラリが自分で送ったものなら `None`
    Aimed(Option<Discriminant<Op>>),
    /// サーバーが書き込みを拒否し続けた。どの操作から始まったかは問わない
    Refusal,
    /// 止めたリクエストを、同じクライアントのあとのリクエストが追い越した
    Reordered,
    /// この名前の筋書きにしかない、スレッド、時計、サーバーの条件
    Special(&'a str),
}

impl Setting<'_> {
    /// 起こしにくさ。起こしやすい条件で破れるロックは、起こしにくい条件でも同じ破れ方をする。
    fn rarity(&self) -> u8 {
        match self {
            Faultless => 0,
            Blunt => 1,
            Aimed(_) => 2,
            Refusal | Reordered => 3,
            Special(_) => 4,
        }
    }
}

/// `findings` のうち、ほかの違反では説明できないものを、条件の単純な順に返す。
/// 同じ違反なら、先にあるものを残す。
pub(crate) fn distinct(mut findings: Vec<&Finding>) -> Vec<&Finding> {
    findings.sort_by_key(|it| (it.setting().rarity(), it.problem.guarantee()));
    let mut kept: Vec<&Finding> = Vec::new();
    for finding in findings {
        if !kept.iter().any(|it| it.explains(finding)) {
            kept.push(finding);
        }
    }
    kept
}

/// 誰が先に気づいたかだけが違う破れ方を、同じものとする。
fn symptom(problem: Problem) -> Problem {
    match problem {
        // 左は持ち主の側に、右はロックを引き継いだ側に現れた破れ方である。
        Erased => Robbed,
        Dropped => Unrenewed,
        // 通知に現れたか、問い合わせの答えに現れたかの違いである。
        ToldLate | Untold => StillSure,
        other => other,
    }
}

impl Finding {
    /// `other` は、同じ条件での、同じ破れ方か。
    pub(crate) fn is_like(&self, other: &Finding) -> bool {
        symptom(self.problem) == symptom(other.problem) && self.setting() == other.setting()
    }

    /// `other` は、同じか、もっと起こしにくい条件での、同じ破れ方か。
    pub(crate) fn explains(&self, other: &Finding) -> bool {
        let is_plainer = self.setting().rarity() < other.setting().rarity();
        self.is_like(other) || (is_plainer && symptom(self.problem) == symptom(other.problem))
    }

    fn setting(&self) -> Setting<'_> {
        // `case` は、`restart/held` のように、筋書きの名前で始まる。
        let scenario = self.case.split('/').next().unwrap_or_default();
        if scenario == "threads" {
            return Special(scenario);
        }
        if !self.witness.iter().any(Operation::is_fault) {
            return Faultless;
        }
        if ["clock", "split", "restart", "amnesia", "failover"].contains(&scenario) {
            return Special(scenario);
        }
        let Some(trap) = self.witness.iter().rfind(|it| it.is_trap()) else { return Blunt };
        let target = self.witness.iter().filter(|it| it.is_hit_by(trap)).find_map(Operation::op);
        match trap.fault() {
            Some(Fault::Refuse) => Refusal,
            Some(Fault::Strand) => Reordered,
            _ => Aimed(target.as_ref().map(discriminant)),
        }
    }

    /// 履歴が証明している原因。句点はつけない。
    #[must_use]
    pub fn cause(&self) -> Option<String> {
        self.ignored_error().or_else(|| self.foreign_release())
    }

    /// 重なった持ち主の取得か延長が、リクエストをすべてエラーにされながら、成功を返している。
    fn ignored_error(&self) -> Option<String> {
        if !matches!(self.problem, Overlap | Robbed | Revived | Early) {
            return None;
        }
        let is_unfounded = |row: &&Operation| {
            let mut sent = self.requests.iter().filter(|it| it.during == Some(row.called));
            sent.clone().next().is_some() && sent.all(|it| it.is_rejected)
        };
        let is_claim =
            |row: &&Operation| row.is_grant() || (row.is(Renew) && row.answered(Answer::Yes));
        let claim = self.witness.iter().filter(is_claim).find(is_unfounded)?;
        let name = if claim.is_grant() { "取得" } else { "延長" };
        Some(format!(
            "{} の{name}は、どのリクエストもエラーになったのに、成功を返している",
            claim.client()?
        ))
    }

    /// 持ち主でないクライアントの解放があり、どの手を省いてもロックは消えなかった。
    fn foreign_release(&self) -> Option<String> {
        if self.problem != Robbed || !self.shrunk.is_minimal {
            return None;
        }
        let rows = &self.shrunk.history;
        let victim = rows.iter().rfind(|it| it.is_grant() && it.completed < self.at)?;
        // 持ち主の取得と、次の取得の間に動いていたのが、その解放だけのときに限る。
        let between = victim.completed + 1..self.at;
        let acts = |row: &&Operation| row.op().is_some() || row.is_trap();
        let suspects: Vec<_> =
            rows.iter().filter(acts).filter(|it| between.contains(&it.completed)).collect();
        let [culprit] = suspects[..] else { return None };
        if !culprit.is(Release) || culprit.client() == victim.client() {
            return None;
        }
        // 切り離されていた間の延長が、あとで届いて持ち主の値を上書きしたのなら、解放は正しい。
        let client = culprit.client()?;
        let fault = rows.iter().find(|it| it.is_fault() && it.client() == Some(client));
        let since = fault.map_or(between.start, |it| it.called);
        let is_background = |it: &Sent| it.client == client && it.during.is_none();
        if self.requests.iter().any(|it| is_background(it) && it.at >= since) {
            return None;
        }
        Some(format!("{client} の解放が、{} のロックを消している", victim.client()?))
    }
}
