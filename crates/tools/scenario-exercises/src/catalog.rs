//! 筋書きを書く演習の一覧。問題、誤ったプログラム、解答は、`crates/exercises` にある。

use model_types::HarmKind;
use track::engine::Harm;
use track::{Program, Verb};
use track_chart::View;

#[path = "../../../exercises/04-fencing/last-token/program.rs"]
mod last_token;
#[path = "../../../exercises/06-ownership/process-id/program.rs"]
mod process_id;
#[path = "../../../exercises/05-read-modify-write/register-late/program.rs"]
mod register_late;
#[path = "../../../exercises/03-double-acquisition/renew-first/program.rs"]
mod renew_first;
#[path = "../../../exercises/07-restart/save-on-release/program.rs"]
mod save_on_release;

/// 1 題の演習。
pub(crate) struct Exercise {
    /// `章/名前`
    pub(crate) key: &'static str,
    /// もっともらしいが、誤っている直し方
    pub(crate) wrong: Program,
    pub(crate) goal: Goal,
    /// 章のプログラム
    pub(crate) own: Program,
    /// `own` が解答になっているステップ
    pub(crate) step: usize,
    /// `own` が、目標の害を防ぐか。そうなら、答えは `own` に害を出してはいけない
    pub(crate) is_mended: bool,
    pub(crate) solution: &'static str,
}

/// 起こせば合格になる害。
pub(crate) struct Goal {
    pub(crate) name: &'static str,
    /// 時系列で、その害につく印の言葉
    pub(crate) label: &'static str,
    pub(crate) is_met_by: fn(&Harm) -> bool,
    /// その害が見える時系列
    pub(crate) view: View,
}

const LOST_UPDATE: Goal = Goal {
    name: HarmKind::LostUpdate.word(),
    label: HarmKind::LostUpdate.word(),
    is_met_by: |harm| matches!(harm, Harm::LostUpdate { .. }),
    view: View::DETAILED,
};

const OVERLAP: Goal = Goal {
    name: "検品の重なり",
    label: "同時に検品",
    is_met_by: |harm| matches!(harm, Harm::Overlap { .. }),
    view: View { verbs: &[Verb::Read, Verb::Inspect, Verb::Write], ..View::DETAILED },
};

pub(crate) const EXERCISES: [Exercise; 5] = [
    Exercise {
        key: "double-acquisition/renew-first",
        wrong: renew_first::PROGRAM,
        goal: LOST_UPDATE,
        own: double_acquisition::PROGRAM,
        step: 3,
        is_mended: false,
        solution: include_str!("../../../exercises/03-double-acquisition/renew-first/solution.txt"),
    },
    Exercise {
        key: "fencing/last-token",
        wrong: last_token::PROGRAM,
        goal: LOST_UPDATE,
        own: fencing::PROGRAM,
        step: 4,
        is_mended: true,
        solution: include_str!("../../../exercises/04-fencing/last-token/solution.txt"),
    },
    Exercise {
        key: "read-modify-write/register-late",
        wrong: register_late::PROGRAM,
        goal: LOST_UPDATE,
        own: read_modify_write::PROGRAM,
        step: 5,
        is_mended: true,
        solution: include_str!(
            "../../../exercises/05-read-modify-write/register-late/solution.txt"
        ),
    },
    Exercise {
        key: "ownership/process-id",
        wrong: process_id::PROGRAM,
        goal: OVERLAP,
        own: ownership::PROGRAM,
        step: 6,
        is_mended: true,
        solution: include_str!("../../../exercises/06-ownership/process-id/solution.txt"),
    },
    Exercise {
        key: "restart/save-on-release",
        wrong: save_on_release::PROGRAM,
        goal: LOST_UPDATE,
        own: restart::PROGRAM,
        step: 7,
        is_mended: true,
        solution: include_str!("../../../exercises/07-restart/save-on-release/solution.txt"),
    },
];
