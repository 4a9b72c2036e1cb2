//! サーバーを相手にする演習の、すべての側を確かめる。確かめ方は、章の演習と同じである。

mod modules;
#[path = "../../exercises/tests/sides.rs"]
mod sides;

pub use sides::{Exercise, Mistake, Right};

/// 検査が起こしたワーカーは、ここを通って自分の答えに着き、そこで終わる。
#[test]
#[ignore = "検査が、ワーカーを起こすのに使う"]
fn runs_as_a_worker() {
    let workers = modules::EXERCISES.iter().filter(|one| one.key == "labs/worker");
    for Exercise { starter, solution, others, mistakes, .. } in workers {
        // どれも、探している答えでなければ、すぐに戻る。
        starter();
        solution();
        others();
        mistakes();
    }
}
