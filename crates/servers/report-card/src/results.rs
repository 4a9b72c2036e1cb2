//! 実行の結果を集め、どれを動かし直すかと、何を失敗と呼ぶかを決める。
//!
//! 1 回見ただけの違反は、失敗と呼ばない。
//! 混んだマシンのせいでありうる違反は、新しいプロセスで 2 回再現させる。

use std::collections::{BTreeMap, BTreeSet};

use self::Verdict::*;
use crate::card::{Card, Outcome, Subject};
use crate::cause::distinct;
use crate::finding::{Finding, Guarantee, Problem};
use crate::judge::{exercised, judge, lost_after};
use crate::run::{Ending, Run};
use crate::scenario::Scenario;

/// 1 通りを動かす回数の上限。
const ATTEMPTS: usize = 7;

// 決められなかった理由。成績表に、そのまま出る。
const BUSY: &str = "マシンが混んでいる。--jobs を減らすか、--ttl を延ばす";
const SLOW: &str = "応答が遅く、試す前にリースが過ぎる。--ttl を延ばす";
const STRANDED: &str = "試したい状況を作れなかった。--history で履歴を調べる";
const FLAKY: &str = "違反を見たが、再現しなかった";
const INTERRUPTED: &str = "中断した";
/// 故障なしで破れたので、あとの筋書きを試さなかったときの理由。
const PREMATURE: &str = "故障なしで起きる違反を、先に直す";

/// 1 回の実行か、1 通りの結論。
#[derive(Clone, Copy, Debug, PartialEq)]
enum Verdict {
    Passed,
    Failed,
    /// この理由で、狙った故障を起こせなかった
    Missed(&'static str),
    /// この理由で、まだ決まらない
    Open(&'static str),
}

/// 1 通りを動かした結果。
#[derive(Default)]
struct Attempts {
    /// 実行の順に並ぶ。最初の実行を加えるときに作るので、1 つ以上ある
    verdicts: Vec<Verdict>,
    /// 見た違反のすべて
    seen: Vec<Finding>,
    /// そのうち、再現した回数に数えるもの
    trusted: Vec<Finding>,
    /// 通った実行ごとの、破れる機会のあった保証
    exercised: Vec<Guarantee>,
}

impl Attempts {
    /// 1 回の実行の結論と、そこで見た違反を加える。
    fn record(&mut self, verdict: Verdict, mut findings: Vec<Finding>) {
        self.seen.extend(findings.clone());
        // 1 回目は、多くの実行と並び、使い回したプロセスで動くので、
        // 遅れでは起きない違反しか数えない。
        if self.verdicts.is_empty() {
            findings.retain(|it| it.is_firm);
        }
        self.trusted.extend(findings);
        self.verdicts.push(verdict);
    }

    /// 結論が `verdict` だった実行の数。
    fn count(&self, verdict: Verdict) -> usize {
        self.verdicts.iter().filter(|it| **it == verdict).count()
    }

    /// 筋書きの中で `confirmed` が確かめられているときの結論。
    fn standing(&self, confirmed: &[&Finding]) -> Verdict {
        let passes = self.count(Passed);
        let failures = self.count(Failed);
        if failures == 0 {
            // 1 回も通っていなければ、最後の実行の結論を使う。`verdicts` は、空にはならない。
            return if passes > 0 { Passed } else { self.verdicts[self.verdicts.len() - 1] };
        }

        // 確かめられていない違反も見ていれば、それが別の原因でないと分かるまで動かし直す。
        let is_confirmed = |seen| confirmed.iter().any(|it| it.explains(seen));
        // 上限まで動かしたか、2 回通ったなら、残りの違反の再現は待たない。
        let is_spent = self.verdicts.len() >= ATTEMPTS || passes >= 2;
        if self.seen.iter().all(is_confirmed) || (is_spent && self.seen.iter().any(is_confirmed)) {
            return Failed;
        }

        // 混んだマシンのせいでありうる違反は、1 回だけで、そのあと 2 回通れば、なかったものとする。
        let is_noise = failures == 1 && passes >= 2 && !self.seen.iter().any(|it| it.is_firm);
        if is_noise { Passed } else { Open(FLAKY) }
    }

    /// この 1 通り `case` の結論を、筋書きの結果 `outcome` に数える。
    fn tally(&self, case: &str, confirmed: &[&Finding], outcome: &mut Outcome) {
        match self.standing(confirmed) {
            Passed => outcome.passed += 1,
            Failed => outcome.failed += 1,
            Missed(reason) => {
                outcome.missed += 1;
                // 決められなかった理由のほうを、先に知らせる。
                if outcome.undecided == 0 {
                    outcome.reason = reason.into();
                }
            }
            Open(reason) => {
                outcome.undecided += 1;
                outcome.reason = format!("{case}: {reason}");
                // 何も見ないまま決まらなかったなら、どの保証も疑わしい。
                let Some(first) = self.seen.first() else {
                    outcome.doubted.extend(Guarantee::ALL);
                    return;
                };
                outcome.reason += &format!("({})", first.sentence());
                // 理由に添えるのは最初の違反だけだが、見た違反の保証は、どれも疑わしい。
                outcome.doubted.extend(self.seen.iter().map(|it| it.problem.guarantee()));
            }
        }
    }

    /// 次の実行で、TTL に掛ける数。遅れた実行 1 回につき倍にし、4 倍でやめる。
    fn stretch(&self) -> u64 {
        // 1 回目は、多くの実行を並べたせいで混む。
        // TTL によって現れる違反もあるので、まず同じ TTL で確かめる。
        let late = self.verdicts[1..].iter().filter(|it| matches!(it, Open(BUSY | SLOW))).count();
        1 << late.min(2)
    }
}

/// 成績表になる前の、すべての結果。
#[derive(Default)]
pub struct Results {
    /// 筋書きと 1 通りの名前ごとの、動かした結果
    cases: BTreeMap<(Scenario, String), Attempts>,
    /// 筋書きごとの、試さなかった理由と省いた数。動かした結果は、`card` で足す
    outcomes: BTreeMap<Scenario, Outcome>,
    /// 決まる前に中断した
    is_interrupted: bool,
}

impl Results {
    /// `run` を判定して加え、見えた違反を、証拠にならないものも含めて返す。
    pub fn add(&mut self, run: &Run) -> Vec<Problem> {
        let mut findings = judge(run);
        let problems: Vec<_> = findings.iter().map(|it| it.problem).collect();

        // lockcheck 自身が遅れていたなら、クライアントの遅れも、ロックのせいとは言えない。
        findings.retain(|it| it.is_firm || run.lag < run.ttl() / lag_divisor(it.problem));
        let verdict = if !findings.is_empty() {
            Failed
        } else if !problems.is_empty() || run.is_busy() || is_excused_by_lag(run) {
            // 違反をすべて遅れのせいで除いた実行も、通ったとは言えない。
            Open(BUSY)
        } else if run.is_slow() {
            Open(SLOW)
        } else {
            match run.ending {
                Ending::Aborted => Open(STRANDED),
                Ending::Missed(reason) => Missed(reason),
                Ending::Finished => Passed,
            }
        };

        let attempts = self.cases.entry((run.scenario, run.case.clone())).or_default();
        // 保証を試せたと数えるのは、通った実行だけである。
        if verdict == Passed {
            attempts.exercised.extend(exercised(run));
            let outcome = self.outcomes.entry(run.scenario).or_default();
            outcome.lost_after_ms = outcome.lost_after_ms.or(lost_after(run));
        }
        attempts.record(verdict, findings);
        problems
    }

    /// `scenario` を、`reason` のために試さない。
    pub fn skip(&mut self, scenario: Scenario, reason: &str) {
        self.outcomes.entry(scenario).or_default().reason = reason.into();
    }

    /// `scenario` のうち 1 通りを、時間のために省く。
    pub fn omit(&mut self, scenario: Scenario) {
        self.outcomes.entry(scenario).or_default().omitted += 1;
    }

    /// 中断した。`unstarted` は、一度も終えていない場合の筋書きである。
    pub fn interrupt(&mut self, unstarted: impl IntoIterator<Item = Scenario>) {
        self.is_interrupted = true;
        for scenario in unstarted {
            let outcome = self.outcomes.entry(scenario).or_default();
            outcome.undecided += 1;
            outcome.doubted.extend(Guarantee::ALL);
        }
    }

    /// `scenario` で 2 回以上起きた違反。同じものの中からは、証拠のいちばん短いものを返す。
    #[must_use]
    pub fn confirmed(&self, scenario: Scenario) -> Vec<&Finding> {
        let cases = self.cases.iter().filter(|((it, _), _)| *it == scenario);
        let mut trusted: Vec<_> = cases.flat_map(|(_, attempts)| &attempts.trusted).collect();
        trusted.sort_by_key(|it| (it.witness.len(), it.at));
        // どの違反も自分自身を説明するので、2 つ以上あれば再現している。
        let is_repeated = |one: &&Finding| trusted.iter().filter(|it| one.explains(it)).count() > 1;
        distinct(trusted.iter().copied().filter(is_repeated).collect())
    }

    /// 故障なしで破れた、最初の筋書き。
    #[must_use]
    pub fn plain_failure(&self) -> Option<Scenario> {
        let mut plain = Scenario::ALL.iter().copied().filter(|it| it.is_plain());
        plain.find(|it| !self.confirmed(*it).is_empty())
    }

    /// 成績表に数える場合。故障なしで破れるロックの違反を、故障のせいにしない。
    fn relevant_cases(&self) -> impl Iterator<Item = (&(Scenario, String), &Attempts)> {
        let last = self.plain_failure();
        self.cases.iter().filter(move |((scenario, _), _)| last.is_none_or(|it| *scenario <= it))
    }

    /// 新しいプロセスで動かし直す場合の名前と、TTL に掛ける数。空になれば、成績表を作れる。
    #[must_use]
    pub fn reruns(&self) -> Vec<(String, u64)> {
        let mut reruns = Vec::new();
        // 動かし直すと決めた、筋書きと違反の組
        let mut suspected: Vec<(Scenario, &Finding)> = Vec::new();
        for ((scenario, case), attempts) in self.relevant_cases() {
            let is_open = matches!(attempts.standing(&self.confirmed(*scenario)), Open(_));
            if !is_open || attempts.verdicts.len() >= ATTEMPTS {
                continue;
            }
            let rerun = (case.clone(), attempts.stretch());
            // 違反を見ないまま決まらなかったなら、1 回分だけを並べる。
            if attempts.seen.is_empty() {
                reruns.push(rerun);
                continue;
            }

            // 同じ筋書きの同じ違反は、1 通りで 2 回再現すれば足りるので、
            // 最初の回は、その違反を初めて見た 1 通りだけを選ぶ。
            // 再現しなかったときは、次の回で残りをまとめて動かす。
            let is_suspected = |seen: &Finding| {
                suspected.iter().any(|(other, it)| other == scenario && it.is_like(seen))
            };
            let is_new = !attempts.seen.iter().all(is_suspected);
            suspected.extend(attempts.seen.iter().map(|it| (*scenario, it)));
            let mut siblings = self.cases.iter().filter(|((it, _), _)| it == scenario);
            let is_first_round = siblings.all(|(_, it)| it.verdicts.len() == 1);
            if is_new || !is_first_round {
                // 2 回の再現が要るので、上限を超えない範囲で 2 回分を並べる。
                let runs_left = ATTEMPTS - attempts.verdicts.len();
                reruns.extend(vec![rerun; runs_left.min(2)]);
            }
        }
        reruns
    }

    /// ここまでの結果の成績表。
    #[must_use]
    pub fn card(&self, subject: Subject) -> Card {
        let mut outcomes = self.outcomes.clone();
        let mut exercised = BTreeMap::new();
        for ((scenario, case), attempts) in self.relevant_cases() {
            let confirmed = self.confirmed(*scenario);
            let outcome = outcomes.entry(*scenario).or_default();
            attempts.tally(case, &confirmed, outcome);
            // 違反の証拠は、1 通りごとではなく、筋書きの全体から選ぶ。
            outcome.findings = confirmed.into_iter().cloned().collect();
            for guarantee in &attempts.exercised {
                *exercised.entry(*guarantee).or_default() += 1;
            }
        }
        if let Some(last) = self.plain_failure() {
            for scenario in Scenario::ALL.iter().filter(|it| **it > last) {
                let untried = Outcome { reason: PREMATURE.into(), ..Outcome::default() };
                outcomes.insert(*scenario, untried);
            }
        }

        let mut broken = BTreeSet::new();
        for (scenario, outcome) in &mut outcomes {
            outcome.scenario = *scenario;
            broken.extend(outcome.findings.iter().map(|it| it.problem.guarantee()));
            if self.is_interrupted && outcome.undecided > 0 {
                outcome.reason = INTERRUPTED.into();
            }
        }
        Card { subject, broken, exercised, outcomes: outcomes.into_values().collect() }
    }
}

/// 違反のない `run` に、lockcheck の遅れの分の猶予を与えなければ、違反があるか。
fn is_excused_by_lag(run: &Run) -> bool {
    !judge(&Run { lag: 0, ..run.clone() }).is_empty()
}

/// lockcheck の遅れが、TTL をこの数で割った長さに届いたら、`problem` の証拠にしない。
///
/// クライアントは lockcheck より多くの CPU を使うので、何倍も遅れる。
/// 何秒も待ってから決める違反だけは、それに耐える。
fn lag_divisor(problem: Problem) -> u64 {
    use Problem::*;
    if matches!(problem, NeverFree | Hang | Unwoken | Overstay | Untold) { 10 } else { 40 }
}
