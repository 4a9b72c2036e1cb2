//! 表のセルごとの探索。

use model_check::Report;
use pinning::{SearchError, explore};

use crate::batch::{Action, Batch};
use crate::outcome::{Judge, Outcome};

/// すべての順序のうち最悪の結末と、そこへ至る最短の実行。
#[derive(Clone, Debug, PartialEq)]
pub struct Worst {
    /// 最悪の結末
    pub outcome: Outcome,
    /// 初期状態からの手の列。1 つの実行では示せない結末では、空である
    pub actions: Vec<Action>,
    /// 最悪でない結末も含めた、探索の結果
    pub report: Report<Action>,
}

impl Batch {
    /// すべての順序を調べる。害がなくても、どの順序でも済まない処理があれば [`Outcome::Stuck`] とする。
    ///
    /// # Errors
    /// 状態が多すぎるとき。
    pub fn search(&self) -> Result<Worst, SearchError> {
        // 途中では止めずに調べ尽くし、悪い結末から順に、そこへ至る実行を探す。
        let report = explore(&format!("{self:?}"), self, &Judge, |_| false)?;
        let is_stalled = report.stalled().is_some();
        for outcome in Outcome::ALL {
            let path = report.path(outcome.property());
            if path.is_some() || (outcome == Outcome::Stuck && is_stalled) {
                return Ok(Worst { outcome, actions: path.unwrap_or_default().to_vec(), report });
            }
        }
        Ok(Worst { outcome: Outcome::Fine, actions: Vec::new(), report })
    }
}
