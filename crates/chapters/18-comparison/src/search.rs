//! 表のセルごとの探索。

use model_check::{UNLIMITED, check};

use crate::batch::{Action, Batch};
use crate::outcome::{Judge, Outcome};

/// すべての順序のうち最悪の結末と、そこへ至る最短の実行。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worst {
    /// 最悪の結末
    pub outcome: Outcome,
    /// 初期状態からの手の列。[`Outcome::Fine`] では空
    pub actions: Vec<Action>,
    /// 調べた状態の数
    pub states: usize,
}

impl Batch {
    /// すべての順序を調べる。
    #[must_use]
    pub fn search(&self) -> Worst {
        // 途中では止めずに調べ尽くし、悪い結末から順に、そこへ至る実行を探す。
        let report = check(self, &Judge, UNLIMITED, |_| false);
        for outcome in Outcome::ALL {
            if let Some(actions) = report.path(outcome.property()) {
                return Worst { outcome, actions: actions.to_vec(), states: report.states };
            }
        }
        Worst { outcome: Outcome::Fine, actions: Vec::new(), states: report.states }
    }
}
