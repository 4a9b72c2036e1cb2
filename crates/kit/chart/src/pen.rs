//! 実行しながら、時系列を 1 手ずつ書くツール。

use std::collections::BTreeMap;

use crate::model::{Arrow, Effect, Lane, State, Timeline, TimelineStep, Verdict};
use crate::unit::TimeUnit;

/// 時系列を書く。毎手、すべてのレーンの様子を渡せば、変わったものだけが残る。
///
/// 初めの [`Pen::end`] までに書いたものが、手 0 になる。
#[derive(Debug)]
pub struct Pen {
    timeline: Timeline,
    /// 書いている手
    step: TimelineStep,
    /// レーンごとの、最後に渡された様子
    states: BTreeMap<String, State>,
    /// 事実ごとの、最後に渡された値
    facts: BTreeMap<String, String>,
}

impl Pen {
    /// 白紙から書き始める。
    #[must_use]
    pub fn new(title: &str, lanes: Vec<Lane>) -> Pen {
        // 手 0 も `end` で足すので、`Timeline::new` が置く手 0 は除く。
        let timeline =
            Timeline { steps: Vec::new(), ..Timeline::new(title, TimeUnit::Logical, lanes) };
        Pen {
            timeline,
            step: TimelineStep::default(),
            states: BTreeMap::new(),
            facts: BTreeMap::new(),
        }
    }

    /// 書いている手の番号。
    #[must_use]
    pub fn number(&self) -> usize {
        self.timeline.steps.len()
    }

    /// 書いている手に、もう文があるか。
    #[must_use]
    pub fn has_words(&self) -> bool {
        !self.step.words.is_empty()
    }

    /// `lane` という名前のレーンがあるか。
    #[must_use]
    pub fn has_lane(&self, lane: &str) -> bool {
        self.timeline.lane(lane).is_some()
    }

    /// 書いている手の文の後ろに、`words` をつなぐ。
    pub fn say(&mut self, words: &str) {
        self.step.words += words;
    }

    /// `lane` に印 `label` を置き、文を足す。
    pub fn mark(&mut self, lane: &str, label: &str, words: &str) {
        self.step.mark(lane, label);
        self.say(words);
    }

    /// `lane` に故障の印 `label` を置き、文を足す。
    pub fn fault(&mut self, lane: &str, label: &str, words: &str) {
        self.step.fault(lane, label);
        self.say(words);
    }

    /// この手で送られ、この手で届いたもの。
    /// `ends` は送ったレーンと届いたレーンで、`is_yes` は受理されたかである。
    pub fn arrow(&mut self, ends: [&str; 2], is_yes: bool, label: &str) {
        self.arrow_since(self.number(), ends, is_yes, label);
    }

    /// 手 `sent` で送られ、この手で届いたもの。
    pub fn arrow_since(&mut self, sent: usize, ends: [&str; 2], is_yes: bool, label: &str) {
        let [from, to] = ends.map(str::to_owned);
        let verdict = if is_yes { Verdict::Yes } else { Verdict::No };
        self.step.arrows.push(Arrow { from, to, sent, verdict, label: label.to_owned() });
    }

    /// この手で起きた害か、この手が防いだ害。
    pub fn effect(&mut self, effect: Effect) {
        self.step.effects.push(effect);
    }

    /// レーンの今の様子。言葉の同じ棒は、前の棒の続きになる。
    pub fn set_state(&mut self, lane: &str, state: State) {
        // 初めて渡されたレーンは、棒も言葉もない様子だったものとして比べる。
        let before = self.states.insert(lane.to_owned(), state.clone()).unwrap_or_default();
        if before == state {
            return;
        }

        // 塗りや停止だけが変わったときは、新しい棒を始めない。
        let is_same_bar =
            before.bar.is_some() && state.bar.is_some() && before.label == state.label;
        let continues = state.continues || is_same_bar;
        self.step.change(lane, State { continues, ..state });
    }

    /// 事実の今の値。前の手と同じなら、残さない。
    pub fn fact(&mut self, name: &str, text: &str) {
        let before = self.facts.insert(name.to_owned(), text.to_owned());
        if before.as_deref() != Some(text) {
            self.step.fact(name, text);
        }
    }

    /// 時刻 `time` の手を終える。文がなければ手にせず、変わったことは次の手へ持ち越す。
    pub fn end(&mut self, time: u64) {
        // 手 0 だけは、文がなくても手にする。
        if !self.has_words() && self.number() > 0 {
            return;
        }
        let step = std::mem::take(&mut self.step);
        // 手の短い言葉には、最初の印の言葉を使う。印がなければ、空にする。
        let action = step.marks.first().map(|it| it.label.clone()).unwrap_or_default();
        self.timeline.steps.push(TimelineStep { time, action, ..step });
    }

    /// 書き終えた時系列。
    #[must_use]
    pub fn finish(self) -> Timeline {
        self.timeline
    }
}
