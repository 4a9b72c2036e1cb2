//! 成績表と、終了コードや JUnit のもとになる合否の一覧。

use std::collections::{BTreeMap, BTreeSet};

use chart::Status;
use serde::{Deserialize, Serialize};

use self::Mark::*;
use crate::cause::distinct;
use crate::finding::{Finding, Guarantee};
use crate::protocol::Ready;
use crate::scenario::Scenario;

/// `--expect` の成績表では試せていた項目を、試せなくなったときの理由。
const NO_LONGER_TRIED: &str = "前は試せたが、今回は試せていない";

/// 4 つの判定。重い順に後ろへ並ぶ。
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// 試していない
    NotTried,
    /// 試して、違反はなかった
    Passed,
    /// 試したが、決められなかった
    Undecided,
    /// 違反を見つけ、再現した
    Failed,
}

impl Mark {
    /// 端末に書く記号。
    #[must_use]
    pub fn sign(self) -> &'static str {
        self.status().map_or("?", Status::sign)
    }

    /// 記号に添える言葉。
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            NotTried => "未実施",
            Passed => "合格",
            Undecided => "判定できず",
            Failed => "不合格",
        }
    }

    /// 本の表での色。「判定できず」に当たる色はないので、`None` を返す。
    #[must_use]
    pub fn status(self) -> Option<Status> {
        match self {
            NotTried => Some(Status::NotApplicable),
            Passed => Some(Status::Safe),
            Undecided => None,
            Failed => Some(Status::Harmful),
        }
    }
}

/// 何を、どこで、いつ試したか。
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Subject {
    /// アダプターの宣言
    pub ready: Ready,
    /// `Redis 7.0.15` のような、サーバーの名前とバージョン
    pub server: String,
    /// 合格が頼っている、サーバーの設定
    #[serde(default)]
    pub settings: String,
    /// UTC の日付。`2026-12-26` の形である
    pub date: String,
    /// lockcheck のバージョン
    pub version: String,
    /// lockcheck のサブコマンド。`run` か `wrap` である
    pub subcommand: String,
    /// 同じ条件で動かし直すための、残りの引数。シェルにそのまま貼れる
    pub arguments: String,
}

/// 1 つの筋書きの結果。数は、どれも何通りかを表す。
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Outcome {
    /// 筋書き
    pub scenario: Scenario,
    /// 違反のなかった数
    pub passed: usize,
    /// 違反のあった数
    pub failed: usize,
    /// 決められなかった数
    pub undecided: usize,
    /// 狙った故障を起こせなかった数
    pub missed: usize,
    /// `--all` がないので省いた数
    pub omitted: usize,
    /// 試せなかったか、決められなかった理由
    #[serde(skip_serializing_if = "String::is_empty")]
    pub reason: String,
    /// 通った実行で、故障がないのにロックを失っていれば、取得からそれまでの時間(ミリ秒)
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_after_ms: Option<u64>,
    /// 決められなかった実行で、破れた疑いのある保証
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub doubted: BTreeSet<Guarantee>,
    /// 別々の違反ごとの、いちばん短い証拠
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub findings: Vec<Finding>,
}

impl Outcome {
    /// いちばん重い判定。
    #[must_use]
    pub fn mark(&self) -> Mark {
        if !self.findings.is_empty() {
            Failed
        } else if self.undecided > 0 {
            Undecided
        } else if self.passed > 0 {
            Passed
        } else {
            NotTried
        }
    }

    /// 違反には数えないが、故障がないのにロックを失ったことを述べる言葉。
    pub(crate) fn loss(&self) -> Option<String> {
        let seconds = self.lost_after_ms? as f64 / 1_000.0;
        Some(format!(
            "故障がないのに、取得の {seconds:.1} 秒後にロックを失った({})",
            self.scenario.name()
        ))
    }

    /// `expected` の成績表と比べた合否。
    fn check(&self, expected: Option<&Card>) -> Check {
        let name = self.scenario.name();
        // `expected` にない原因が 1 つでもあれば、不合格である。
        for finding in &self.findings {
            if !expected.is_some_and(|it| it.knows(self.scenario, finding)) {
                let message = format!("{}({})", finding.sentence(), finding.case);
                return Check::new(name, Failed, &message);
            }
        }
        // ここまで来れば、違反はどれも既知である。今回と前回の判定の組み合わせで決める。
        let before = expected.and_then(|it| it.outcome(self.scenario));
        let (mark, message) = match (self.mark(), before.map(Outcome::mark)) {
            // 既知の不合格は、合格にも不合格にも数えない。
            (Failed, _) | (Undecided, Some(Failed)) => (NotTried, "既知の不合格"),
            // 試せなくなった筋書きは、違反を見逃すおそれがあるので、不合格にする。
            (NotTried, Some(Passed | Failed)) => (Failed, NO_LONGER_TRIED),
            (Passed, Some(Failed)) => (Passed, "前は不合格だった"),
            (Passed, _) => (Passed, &*self.loss().unwrap_or_default()),
            (mark, _) => (mark, self.reason.as_str()),
        };
        Check::new(name, mark, message)
    }
}

/// 成績表。`--json` が書き、`--expect` が読む。
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Card {
    /// 試したもの
    pub subject: Subject,
    /// 破れた保証
    pub broken: BTreeSet<Guarantee>,
    /// 保証ごとの、破れる機会があって破れなかった実行の数
    pub exercised: BTreeMap<Guarantee, usize>,
    /// 筋書きの順に並ぶ
    pub outcomes: Vec<Outcome>,
}

/// 合否の 1 項目。終了コードも JUnit も、この一覧だけから決める。
#[derive(Debug)]
pub struct Check {
    /// 筋書きか保証の名前
    pub name: &'static str,
    /// 既知の不合格は、合格にも不合格にも数えず、[`NotTried`] にする
    pub mark: Mark,
    /// 判定の理由
    pub message: String,
}

impl Check {
    fn new(name: &'static str, mark: Mark, message: &str) -> Check {
        Check { name, mark, message: message.into() }
    }
}

impl Card {
    /// `scenario` の結果。
    #[must_use]
    pub fn outcome(&self, scenario: Scenario) -> Option<&Outcome> {
        self.outcomes.iter().find(|it| it.scenario == scenario)
    }

    /// `guarantee` の違反を、単純な筋書きから順に返す。
    pub fn findings(&self, guarantee: Guarantee) -> impl Iterator<Item = &Finding> {
        self.all_findings().filter(move |it| it.problem.guarantee() == guarantee)
    }

    fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.outcomes.iter().flat_map(|it| &it.findings)
    }

    /// ほかの違反では説明できない違反。条件の単純な順に並ぶ。
    #[must_use]
    pub fn causes(&self) -> Vec<&Finding> {
        // `long` は動かし直すのに時間がかかるので、ほかの筋書きに同じ違反があれば、そちらを選ぶ。
        let mut findings: Vec<_> = self.all_findings().collect();
        findings.sort_by_key(|it| it.case == Scenario::Long.name());
        distinct(findings)
    }

    /// `scenario` で見つけた `finding` は、この成績表にもあるか。
    ///
    /// 1 つの欠陥がどの筋書きに現れるかは応答の時機で変わるので、条件も破れ方も同じなら、
    /// 筋書きは問わない。
    /// もっと単純な条件の違反で説明がつくだけなら、その陰にある別の欠陥でありうるので、
    /// 同じ筋書きに限る。
    #[must_use]
    pub fn knows(&self, scenario: Scenario, finding: &Finding) -> bool {
        if self.all_findings().any(|it| it.is_like(finding)) {
            return true;
        }
        let Some(outcome) = self.outcome(scenario) else { return false };
        outcome.findings.iter().any(|it| it.explains(finding))
    }

    /// `guarantee` の行の判定。
    ///
    /// 何も見ないまま決まらなかった実行はすべての保証を疑うので、疑いより先に、試せたかを調べる。
    #[must_use]
    pub fn mark(&self, guarantee: Guarantee) -> Mark {
        if self.broken.contains(&guarantee) {
            Failed
        } else if !self.exercised.contains_key(&guarantee) {
            NotTried
        } else if self.outcomes.iter().any(|it| it.doubted.contains(&guarantee)) {
            Undecided
        } else {
            Passed
        }
    }

    /// 合否の一覧。`expected` があれば、そこにある不合格は許し、
    /// そこでは試せていたものを試せなくなったら不合格にする。
    #[must_use]
    pub fn checks(&self, expected: Option<&Card>) -> Vec<Check> {
        let mut checks: Vec<_> = self.outcomes.iter().map(|it| it.check(expected)).collect();
        for guarantee in Guarantee::ALL {
            let had_passed = expected.is_some_and(|it| it.mark(guarantee) == Passed);
            if had_passed && self.mark(guarantee) == NotTried {
                checks.push(Check::new(guarantee.title(), Failed, NO_LONGER_TRIED));
            }
        }
        // 何も試していない成績表を、合格にはしない。
        if self.outcomes.iter().all(|it| it.mark() == NotTried) {
            checks.push(Check::new("成績表", Undecided, "何も試していない"));
        }
        checks
    }
}
