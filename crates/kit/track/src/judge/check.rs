//! ステップの判定と、`cargo explore`。

use std::cell::Cell;
use std::time::Duration;
use std::{fmt, thread};

use crate::engine::Subject;
use crate::judge::explore::long_run;
use crate::judge::explore::server_walk;
use crate::judge::spec::rule::Rule;
use crate::judge::step::{Pace, Step};
use crate::judge::step_table::{EXPLORED, LAST_PROGRAM_STEP, STEPS};
use crate::judge::verdict::{Judged, Verdict};

/// ステップの 1 つの探索で試す実行の数の上限。呼び出しの多いワーカーでも、読者を待たせない。
const MOST_RUNS: usize = 150_000;
/// ランダムな実行の数。
const WALKS: usize = 400;
/// 2001 年の Unix 時間(秒)。初めからこれより大きいトークンは、時計から作ったものと疑う。
const UNIX_TIME: u64 = 1_000_000_000;

/// 合格した判定が試したこと。表示すると、それを述べる文になる。
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Coverage {
    /// サーバーだけに送った、リクエストの列の数
    pub sequences: usize,
    /// 長く動かしたサーバーの電源を、分岐して落とした回数
    pub outages: usize,
    /// 探索した実行の数
    pub runs: usize,
    /// 実行の数が上限に達して、探索を途中でやめたか
    pub is_cut_short: bool,
    /// 探索で入れた故障の数の上限。故障を入れないステップでは 0
    pub bound: usize,
    /// 探索で入れた故障の名前
    pub faults: Vec<&'static str>,
    /// 探索のほかに試した実行の数。ワーカーのないステップでは 0
    pub walks: usize,
}

impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut tried = Vec::new();
        if self.sequences > 0 {
            tried.push(format!("リクエストの列 {} 通り", self.sequences));
        }
        if self.outages > 0 {
            tried.push(format!("長く動かす間の電源断 {} 通り", self.outages));
        }
        if self.bound > 0 {
            let faults = self.faults.join("、");
            tried.push(format!("故障({faults})が {} つまでの {} 通り", self.bound, self.runs));
        }
        if self.walks > 0 && self.bound > 0 {
            tried.push(format!("ランダムな {} 通り", self.walks));
        } else if self.walks > 0 {
            // 故障を入れないステップでは、探索もランダムな実行も、まとめて数える。
            tried.push(format!("故障のない {} 通り", self.runs + self.walks));
        }
        write!(f, "{}を試した。", tried.join("、"))?;
        if self.is_cut_short {
            write!(f, "探索は途中でやめた。ステップなら、残りは cargo explore で試せる。")?;
        }
        Ok(())
    }
}

impl Step {
    /// このステップだけを判定する。
    ///
    /// 害の見える事故を最初に試す。
    /// 次にサーバーだけを試すので、そのあとで外れたら、誤りはワーカーにある。
    ///
    /// # Errors
    ///
    /// 初めに見つかった、害か仕様違反のある実行。
    pub fn check(&self, subject: &dyn Subject) -> Result<Coverage, Box<Verdict>> {
        confirmed(subject, self.try_everything(subject))
    }

    /// 事故、サーバーだけの列、探索、そのほかの実行の順に試し、初めて外れたところでやめる。
    pub(super) fn try_everything(&self, subject: &dyn Subject) -> Judged<Coverage> {
        let mut coverage = Coverage::default();
        if self.mends_accident {
            let trace = self.accident(subject, Pace::Virtual).trace;
            // 秒の単位の時計から作ったトークンは、秒が替わるのを待たないと、同じ値を繰り返せてしまう。
            if trace.monitor().last_token() > Some(UNIX_TIME) {
                thread::sleep(Duration::from_secs(1));
            }
            let mut verdict = self.judge(trace);
            // 通った実行も繰り返してみる。決定的でないプログラムでは、このあとの探索に意味がない。
            verdict.confirm(subject);
            verdict.into_result()?;
        }
        for role in self.servers {
            coverage.sequences += server_walk::check(subject, self.rules, *role)?;
        }
        subject.progress(10);
        coverage.outages = self.age_servers(subject)?;
        // 探索の範囲がないのは、ワーカーのないステップである。ここから先は、ワーカーを試す。
        if self.scopes.is_empty() {
            return Ok(coverage);
        }

        let mut result = Ok(Coverage::default());
        subject.with_prediction(&mut || result = self.try_workers(subject, coverage.clone()));
        result
    }

    /// ワーカーを試し、試したことを `coverage` に足して返す。
    fn try_workers(&self, subject: &dyn Subject, mut coverage: Coverage) -> Judged<Coverage> {
        subject.progress(20);
        self.search(subject, &mut coverage)?;
        let walks = self.walk_all(subject)?;
        self.keep_waiting(subject)?;
        // 同じ故障を繰り返す実行も、ランダムな実行と合わせて数える。
        coverage.walks = walks + self.repeat_each_fault(subject)?;
        Ok(coverage)
    }

    /// 再起動に耐えるはずのサーバーを長く動かし、その間に試した電源断の数を返す。
    ///
    /// # Errors
    ///
    /// 起動し直したサーバーが、前の応答を守らなかった実行。
    pub fn age_servers(&self, subject: &dyn Subject) -> Judged<usize> {
        if !self.rules.contains(&Rule::Durability) {
            return Ok(0);
        }
        self.servers
            .iter()
            .map(|role| long_run::check(subject, self.rules, *role, long_run::ROUNDS))
            .sum()
    }

    /// ランダムな実行を試し、その数を返す。
    ///
    /// # Errors
    ///
    /// 初めに見つかった、害か仕様違反のある実行。
    pub fn walk_all(&self, subject: &dyn Subject) -> Judged<usize> {
        for seed in 0..WALKS {
            // ランダムな実行は、判定の時間のほぼ半分を占める。
            subject.progress(40 + 50 * seed / WALKS);
            self.walk(subject, seed as u64)?;
        }
        Ok(WALKS)
    }

    /// すべての範囲を探索し、試したことを `coverage` に書く。
    /// 故障の少ない実行から順に試すので、見つかる反例に余計な故障がない。
    pub(super) fn search(&self, subject: &dyn Subject, coverage: &mut Coverage) -> Judged {
        coverage.bound = self.scopes.iter().map(|scope| scope.bound).max().unwrap_or(0);
        for bound in 0..=coverage.bound {
            for scope in self.scopes.iter().filter(|scope| bound <= scope.bound) {
                // `may_go_on` は `Fn` なので、`Cell` で数える。
                let runs = Cell::new(0);
                let may_go_on = || {
                    runs.set(runs.get() + 1);
                    runs.get() < MOST_RUNS
                };
                let outcome =
                    scope.search(subject, self.rules, self.properties, bound, &may_go_on)?;
                // 上限の大きい探索は、小さい探索の実行を含むので、最後の 1 回だけを数える。
                if bound == scope.bound {
                    coverage.runs += outcome.runs;
                    coverage.is_cut_short |= !outcome.is_complete;
                }
            }
        }
        coverage.faults = self.fault_labels();
        Ok(())
    }

    /// 探索で入れる故障の名前。
    /// 違う故障が同じ名前を持つことがあるので、重複を除いて、現れた順に並べる。
    fn fault_labels(&self) -> Vec<&'static str> {
        let mut labels = Vec::new();
        for fault in self.scopes.iter().flat_map(|scope| scope.faults) {
            if !labels.contains(&fault.label()) {
                labels.push(fault.label());
            }
        }
        labels
    }
}

/// ステップ 1 から `last` までを判定する。章のテストが、本に載せたコードに対して呼ぶ。
///
/// # Panics
///
/// 不合格のとき。その実行を表示する。
#[allow(clippy::panic)]
pub fn assert_passes(subject: &dyn Subject, last: usize) {
    for (number, step) in (1..=last).zip(&STEPS) {
        if let Err(verdict) = step.check(subject) {
            panic!("\n✗ ステップ {number}: {}\n\n{verdict}", step.title);
        }
    }
}

/// [`explore`] が試した範囲。
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Explored {
    /// 試した実行の数
    pub runs: usize,
    /// 範囲のすべてを試し終えたか
    pub is_complete: bool,
}

/// すべての種類の故障を、合わせて `bound` 個まで入れる実行を試す。
/// `may_go_on` が `false` を返したら、途中でやめる。
///
/// # Errors
///
/// 破れた実行のうち、いちばん分かりやすいもの。
pub fn explore(
    subject: &dyn Subject,
    bound: usize,
    may_go_on: &dyn Fn() -> bool,
) -> Result<Explored, Box<Verdict>> {
    // 完成したプログラムを試すので、最後のステップの仕様に照らす。
    let step = &STEPS[LAST_PROGRAM_STEP - 1];
    let mut explored = Explored { runs: 0, is_complete: true };
    for scope in EXPLORED.iter().filter(|scope| bound <= scope.bound) {
        let judged = scope.search(subject, step.rules, step.properties, bound, may_go_on);
        let outcome = confirmed(subject, judged)?;
        explored.runs += outcome.runs;
        explored.is_complete &= outcome.is_complete;
    }
    Ok(explored)
}

/// 不合格なら、それが繰り返せることを確かめる。
pub(super) fn confirmed<T>(subject: &dyn Subject, mut result: Judged<T>) -> Judged<T> {
    if let Err(verdict) = &mut result {
        verdict.confirm(subject);
    }
    result
}
