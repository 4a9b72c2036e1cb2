//! 手を省いて動かし直した実行に、同じ違反が起きたか。

use crate::{Finding, Run, judge};

impl Finding {
    /// `run` の中の、破れ方も原因も同じ違反。そこまでの履歴を添えて返す。
    #[must_use]
    pub fn recurrence(&self, run: &Run) -> Option<Finding> {
        if run.is_busy() {
            return None;
        }
        let is_same = |it: &Finding| it.problem == self.problem && it.cause() == self.cause();
        let mut again = judge(run).into_iter().find(is_same)?;

        // 取得を試し続ける手は、同じ拒否を何十行も残す。
        let history = &mut again.shrunk.history;
        for row in run.operations.iter().filter(|row| row.called <= again.at) {
            let previous = history.iter().rfind(|it| it.client() == row.client());
            if again.witness.contains(row) || previous.is_none_or(|it| it.event != row.event) {
                history.push(row.clone());
            }
        }
        Some(again)
    }
}
