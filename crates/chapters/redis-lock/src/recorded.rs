//! 保存した成績表と、その 1 つの結果から作るセルと図。

use chart::{Cell, Timeline};
use golden::{ChapterError, Provenance, RunCell, TimelineSource};
use report_card::{Card, Outcome, Scenario};

/// `recorded/名前.json` にある成績表。
#[derive(Clone, Copy, Debug)]
pub struct Recorded {
    /// `.ci/cards` に渡す名前
    pub name: &'static str,
    /// 図の題に添える呼び名
    pub label: &'static str,
    pub(crate) path: &'static str,
    pub(crate) json: &'static str,
}

/// 名前と呼び名から、[`Recorded`] を作る。
macro_rules! recorded {
    ($name:literal, $label:literal) => {
        $crate::Recorded {
            name: $name,
            label: $label,
            path: concat!("crates/chapters/redis-lock/recorded/", $name, ".json"),
            json: include_str!(concat!("../recorded/", $name, ".json")),
        }
    };
}
pub(crate) use recorded;

impl Recorded {
    /// 成績表を読む。
    ///
    /// # Errors
    /// 成績表の形でないとき。
    pub fn card(self) -> Result<Card, ChapterError> {
        let remedy = ".ci/cards --record で取り直す。";
        Card::from_json(self.json).map_err(|_| ChapterError::Record { path: self.path, remedy })
    }

    /// `scenario` の結果。
    ///
    /// # Errors
    /// 成績表を読めないか、その筋書きを動かしていないとき。
    pub fn outcome(self, scenario: Scenario) -> Result<Outcome, ChapterError> {
        let missing = || ChapterError::NotFound(format!("{} の {}", self.path, scenario.name()));
        self.card()?.result(scenario).cloned().ok_or_else(missing)
    }

    /// `scenario` の判定を述べるセル。何か見つかっていれば、その時系列を持つ。
    pub(crate) fn cell(self, scenario: Scenario) -> Result<RunCell, ChapterError> {
        let outcome = self.outcome(scenario)?;
        let verdict = outcome.verdict;
        let text = Cell { status: verdict.status(), ..Cell::new(verdict.word()) }.to_string();
        Ok(match self.timeline(&outcome) {
            Some(run) => RunCell::Run(text, run),
            None => RunCell::Text(text),
        })
    }

    /// 本文に置く、`scenario` の図。名前は `step_1__crash` の形になる。
    pub(crate) fn figure(self, scenario: Scenario) -> TimelineSource {
        let name = format!("{}__{}", self.name.replace('-', "_"), scenario.name());
        let missing = format!("{name} の時系列");
        TimelineSource::new(&name, Provenance::Recording, move || {
            let run = self.timeline(&self.outcome(scenario)?);
            run.ok_or_else(|| ChapterError::NotFound(missing.clone()))
        })
    }

    fn timeline(self, outcome: &Outcome) -> Option<Timeline> {
        let run = outcome.timeline()?;
        Some(Timeline { title: format!("{}: {}", self.label, run.title), ..run })
    }
}
