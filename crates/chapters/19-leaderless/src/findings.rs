//! 実行の途中で見つけた害と保護を集め、図の印と結末の文にする。

use chart::{Effect, Timeline};

/// 1 回の実行で見つけた害と保護。
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings(Vec<Finding>);

#[derive(Clone, Debug)]
struct Finding {
    step: usize,
    effect: Effect,
    outcome: String,
}

impl Findings {
    /// 手 `step` の `effect` を加える。`outcome` は、これが実行の結末になったときの文である。
    pub(crate) fn add(&mut self, step: usize, effect: Effect, outcome: impl Into<String>) {
        self.0.push(Finding { step, effect, outcome: outcome.into() });
    }

    /// `timeline` に印と結末を書く。
    /// 結末は、最後の害、なければ最後の保護、どちらもなければ `otherwise` になる。
    #[must_use]
    pub(crate) fn mark(self, mut timeline: Timeline, otherwise: &str) -> Timeline {
        // `Impact` の順序では、害が保護より大きい。
        let gravest = self.0.iter().max_by_key(|it| (it.effect.impact, it.step));
        timeline.outcome = gravest.map_or(otherwise, |it| &it.outcome).to_owned();
        for (number, step) in timeline.steps.iter_mut().enumerate() {
            let found = self.0.iter().filter(|it| it.step == number);
            step.effects.extend(found.map(|it| it.effect.clone()));
        }
        timeline
    }
}
