//! 1 手ずつ見せるコマ。見せる側はこの値を並べるだけで、データの意味を知らない。

use std::collections::BTreeMap;

use serde::Serialize;

use crate::model::{Impact, Timeline};

/// 1 つのコマ。手 0 は始まる前。
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Frame {
    /// 何手目か。図の列と同じ
    pub step: usize,
    /// この手の時刻
    pub time: u64,
    /// 「A: 取得」のような、誰が何をしたか。手 0 では空
    pub action: String,
    /// 起きたことを述べる文。手 0 では空
    pub words: String,
    /// 判定の言葉。判定のない手では空
    pub verdict: String,
    /// この手で起きた害か、防いだ害の言葉。どちらもない手では空
    pub effect: String,
    /// `effect` の向き。両方ある手では、害だけを述べる
    pub impact: Option<Impact>,
    /// この手のあとに成り立つ事実のすべて。名前と言葉
    pub facts: BTreeMap<String, String>,
}

impl Timeline {
    /// 手 0 から順に並べたコマ。
    #[must_use]
    pub fn frames(&self) -> Vec<Frame> {
        let mut facts = BTreeMap::new();
        let mut frames = Vec::new();
        for (number, step) in self.steps.iter().enumerate() {
            facts.extend(step.facts.clone());
            let impact = step.effects.iter().map(|effect| effect.impact).max();
            let effects = step.effects.iter().filter(|effect| Some(effect.impact) == impact);
            let mut labels: Vec<&str> = effects.map(|effect| effect.label.as_str()).collect();
            labels.dedup();
            let mark = step.marks.first().filter(|_| !step.action.is_empty());
            let action = mark.map(|mark| format!("{}: {}", mark.lane, step.action));
            frames.push(Frame {
                step: number,
                time: step.time,
                action: action.unwrap_or_default(),
                words: step.words.clone(),
                verdict: step.verdict().unwrap_or_default().to_owned(),
                effect: labels.join("、"),
                impact,
                facts: facts.clone(),
            });
        }
        frames
    }
}
