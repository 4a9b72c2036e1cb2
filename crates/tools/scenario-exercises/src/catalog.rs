//! 筋書きを書く演習の一覧。問題、誤ったプログラム、解答は、`crates/exercises` にある。

use track::Program;
use track::engine::CallName::{self, Acquire, Inspect, Read, Register, Write};
use track::engine::{Action, Delivery};
use track_chart::View;

use crate::goal::{Goal, LOST_UPDATE, OVERLAP, SLOW_HANDOVER, overlap_by_release};

#[path = "../../../exercises/02-lease/added-expiry/program.rs"]
mod added_expiry;
#[path = "../../../exercises/04-fencing/last-token/program.rs"]
mod last_token;
#[path = "../../../exercises/04-fencing/late-token/program.rs"]
mod late_token;
#[path = "../../../exercises/05-read-modify-write/register-late/program.rs"]
mod register_late;
#[path = "../../../exercises/03-double-acquisition/renew-first/program.rs"]
mod renew_first;
#[path = "../../../exercises/07-restart/save-on-release/program.rs"]
mod save_on_release;
#[path = "../../../exercises/03-double-acquisition/slow-job/program.rs"]
mod slow_job;

/// 1 題の演習。
pub(crate) struct Exercise {
    /// `章/名前`
    pub(crate) key: &'static str,
    /// 同僚が安全だと思っているプログラム
    pub(crate) wrong: Program,
    /// `wrong` のワーカーの名前が、プロセスごとに違うか
    pub(crate) names_each_process: bool,
    /// `wrong` のワーカーだけがする呼び出しを、その前後の呼び出しで挟んだもの
    pub(crate) extra_call: Option<[CallName; 3]>,
    pub(crate) goal: Goal,
    /// 問題のファイルが挙げている手か
    pub(crate) allows: fn(Action) -> bool,
    /// 章のプログラム
    pub(crate) own: Program,
    /// `own` が解答になっているステップ
    pub(crate) step: usize,
    /// `own` が、`wrong` の直し方か。そうなら、答えは `own` に目標の害を出してはいけない
    pub(crate) is_mended: bool,
    /// `own` にも害が出うるなら、そのときに添える文
    pub(crate) weakness: &'static str,
    pub(crate) solution: &'static str,
}

impl Exercise {
    /// ステップ `step` の解答 `own` と比べる演習の、既定の値。
    const fn at_step(step: usize, own: Program) -> Exercise {
        Exercise {
            key: "",
            wrong: own,
            names_each_process: false,
            extra_call: None,
            goal: LOST_UPDATE,
            // 第 6 章までのサーバーは何も保存しないので、再起動すれば、同僚の誤りによらずに壊れる。
            allows: |action| !matches!(action, Action::Restart(..)),
            own,
            step,
            is_mended: true,
            weakness: "",
            solution: "",
        }
    }
}

fn is_fault(action: Action) -> bool {
    use Action::{Before, Call, Order, Wait};
    !matches!(action, Order(..) | Before(..) | Call(.., Delivery::Prompt) | Wait(_))
}

const UNREGISTERED: &str =
    "古い書き込みが、新しい持ち主の書く前に届いた。これは第 5 章で直す事故である。";

pub(crate) const EXERCISES: [Exercise; 9] = [
    Exercise {
        key: "lease/added-expiry",
        wrong: added_expiry::PROGRAM,
        goal: SLOW_HANDOVER,
        allows: |action| !is_fault(action) || matches!(action, Action::Crash(_)),
        solution: include_str!("../../../exercises/02-lease/added-expiry/solution.txt"),
        ..Exercise::at_step(2, added_expiry::RIGHT)
    },
    Exercise {
        key: "double-acquisition/slow-job",
        wrong: slow_job::PROGRAM,
        is_mended: false,
        allows: |action| !is_fault(action),
        solution: include_str!("../../../exercises/03-double-acquisition/slow-job/solution.txt"),
        ..Exercise::at_step(3, double_acquisition::PROGRAM)
    },
    Exercise {
        key: "double-acquisition/renew-first",
        wrong: renew_first::PROGRAM,
        is_mended: false,
        solution: include_str!("../../../exercises/03-double-acquisition/renew-first/solution.txt"),
        ..Exercise::at_step(3, double_acquisition::PROGRAM)
    },
    Exercise {
        key: "fencing/late-token",
        wrong: late_token::PROGRAM,
        goal: Goal { view: View { folds_reads: true, ..View::DETAILED }, ..LOST_UPDATE },
        weakness: UNREGISTERED,
        extra_call: Some([Inspect, Acquire, Write]),
        solution: include_str!("../../../exercises/04-fencing/late-token/solution.txt"),
        ..Exercise::at_step(4, fencing::PROGRAM)
    },
    Exercise {
        key: "fencing/unfenced-machine",
        wrong: fencing::PROGRAM,
        goal: OVERLAP,
        is_mended: false,
        weakness: "古い書き込みが新しい持ち主のものよりあとに届けば、在庫は守られ、重なりだけが残る。",
        solution: include_str!("../../../exercises/04-fencing/unfenced-machine/solution.txt"),
        ..Exercise::at_step(4, fencing::PROGRAM)
    },
    Exercise {
        key: "fencing/last-token",
        wrong: last_token::PROGRAM,
        weakness: UNREGISTERED,
        solution: include_str!("../../../exercises/04-fencing/last-token/solution.txt"),
        ..Exercise::at_step(4, fencing::PROGRAM)
    },
    Exercise {
        key: "read-modify-write/register-late",
        wrong: register_late::PROGRAM,
        extra_call: Some([Acquire, Read, Register]),
        solution: include_str!(
            "../../../exercises/05-read-modify-write/register-late/solution.txt"
        ),
        ..Exercise::at_step(5, read_modify_write::PROGRAM)
    },
    Exercise {
        key: "ownership/process-id",
        wrong: read_modify_write::PROGRAM,
        goal: Goal { find: overlap_by_release, ..OVERLAP },
        weakness: "リースが切れたあとの検品は、持ち主をどう見分けても防げない。",
        names_each_process: true,
        solution: include_str!("../../../exercises/06-ownership/process-id/solution.txt"),
        ..Exercise::at_step(6, ownership::PROGRAM)
    },
    Exercise {
        key: "restart/save-on-release",
        wrong: save_on_release::PROGRAM,
        allows: |_| true,
        solution: include_str!("../../../exercises/07-restart/save-on-release/solution.txt"),
        ..Exercise::at_step(7, restart::PROGRAM)
    },
];
