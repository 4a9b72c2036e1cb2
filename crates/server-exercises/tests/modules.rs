//! すべての演習の、問題、解答、ほかの正解、誤答。tests/parts.rs が作る。

use crate::Exercise;

#[path = "../right/labs/redlock.rs"]
mod labs_redlock_right;
#[path = "../solutions/labs/redlock.rs"]
mod labs_redlock_solutions;
#[path = "../starters/labs/redlock.rs"]
mod labs_redlock_starters;
#[path = "../wrong/labs/redlock.rs"]
mod labs_redlock_wrong;
#[path = "../right/labs/worker.rs"]
mod labs_worker_right;
#[path = "../solutions/labs/worker.rs"]
mod labs_worker_solutions;
#[path = "../starters/labs/worker.rs"]
mod labs_worker_starters;
#[path = "../wrong/labs/worker.rs"]
mod labs_worker_wrong;

pub const EXERCISES: &[Exercise] = &[
    Exercise {
        key: "labs/worker",
        starter: labs_worker_starters::main,
        solution: labs_worker_solutions::main,
        others: labs_worker_right::answers,
        mistakes: labs_worker_wrong::mistakes,
    },
    Exercise {
        key: "labs/redlock",
        starter: labs_redlock_starters::main,
        solution: labs_redlock_solutions::main,
        others: labs_redlock_right::answers,
        mistakes: labs_redlock_wrong::mistakes,
    },
];
