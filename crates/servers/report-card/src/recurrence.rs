//! 手を省いて動かし直した実行に、同じ違反が起きたか。

use crate::{Finding, Run, judge};

impl Finding {
    /// `run` の中の、同じか、もっと単純な条件での同じ破れ方。そこまでの履歴を添えて返す。
    #[must_use]
    pub fn recurrence(&self, run: &Run) -> Option<Finding> {
        let is_same = |it: &Finding| it.problem == self.problem && it.explains(self);
        let mut again = judge(run).into_iter().find(is_same)?;
        if run.is_busy() && !again.is_firm {
            return None;
        }

        // 取得を試し続ける手は、同じ拒否を何十行も残す。
        let history = &mut again.shrunk.history;
        for row in run.operations.iter().filter(|row| row.called <= again.at) {
            if again.witness.contains(row) || !run.repeats(history, row) {
                history.push(row.clone());
            }
        }
        again.requests = run.requests_of(history, again.at);
        Some(again)
    }
}
