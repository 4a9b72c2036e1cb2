//! 筋書きを実行した結果の判定。何もしない設計は害も起こさないので、処理が済んだかも問う。
//!
//! 自分でシミュレーションを書く章は、図を [`Judged::new`] に通してから、結末とセルにする。

use chart::{Effect, Impact, Status, Timeline, TimelineStep};

use crate::run_table::RunCell;

/// 上限まで実行しても終わらなかったことを、印とセルに書く言葉。
const ENDLESS: &str = "終わらない";

/// 筋書きが許す処理は、済んだか。待つことが正しい筋書きでは、待つだけで済んだことになる。
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// 済んだ
    Done,
    /// 済まないまま、実行が終わった
    Stalled {
        /// 止まっているもの。印とセルに書く
        label: String,
        /// 止まっているものと、最後の値を述べる、結末の文
        outcome: String,
    },
    /// 実行の長さが上限に達した。文は、そのときの状態を述べる
    CutOff(String),
}

impl Progress {
    /// [`Progress::Stalled`] を作る。
    pub fn stalled(label: impl Into<String>, outcome: impl Into<String>) -> Progress {
        Progress::Stalled { label: label.into(), outcome: outcome.into() }
    }

    /// 害の見つからなかった結果を `words` で述べる、図のないセル。処理が済んだときだけ ✓ になる。
    #[must_use]
    pub fn cell(&self, words: &str) -> RunCell {
        RunCell::text(Status::of(*self != Progress::Done).cell(self.label().unwrap_or(words)))
    }

    fn label(&self) -> Option<&str> {
        match self {
            Progress::Done => None,
            Progress::Stalled { label, .. } => Some(label),
            Progress::CutOff(_) => Some(ENDLESS),
        }
    }
}

/// 害と、処理の進み具合の両方を判定した実行。
#[derive(Clone, Debug)]
pub struct Judged {
    /// 結末を書いた図
    pub timeline: Timeline,
    /// 済まなかった処理が結末になったときの、セルの言葉
    stall: Option<String>,
}

impl Judged {
    /// 害と保護の印を置いた `timeline` を判定する。
    ///
    /// 処理が済んでいなければ、それを最後のレーンの害にして、結末を書き換える。
    /// ただし、すでに害のある実行では、その結末のほうが原因に近いので残す。打ち切りは必ず述べる。
    #[must_use]
    pub fn new(mut timeline: Timeline, progress: &Progress) -> Judged {
        let (words, outcome) = match progress {
            Progress::Stalled { outcome, .. } if timeline.impact() != Some(Impact::Harm) => {
                ("実行は、ここで終わった。", outcome.clone())
            }
            Progress::CutOff(state) => (
                "実行を、ここで打ち切った。",
                format!("{} 手で打ち切った。{state}", timeline.len()),
            ),
            _ => return Judged { timeline, stall: None },
        };
        let stall = progress.label().map(str::to_owned);
        let mut step = TimelineStep::at(timeline.steps.last().map_or(0, |it| it.time), words);
        let marked = timeline.lanes.last().zip(progress.label());
        step.effects.extend(marked.map(|(lane, label)| Effect::harm(&lane.name, label)));
        timeline.steps.push(step);
        Judged { timeline: Timeline { outcome, ..timeline }, stall }
    }

    /// 害があるか、処理が済まなかったか。
    #[must_use]
    pub fn is_harmful(&self) -> bool {
        self.timeline.impact() == Some(Impact::Harm)
    }

    /// この実行の結果を `words` で述べるセル。済まなかった処理が結末なら、代わりにそれを述べる。
    #[must_use]
    pub fn cell(self, words: &str) -> RunCell {
        RunCell::run(self.is_harmful(), self.stall.as_deref().unwrap_or(words), self.timeline)
    }
}
