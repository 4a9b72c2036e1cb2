//! 修了課題 2。在庫が足りなくなる注文を、ステップ 9 の故障の中で処理させる。

use crate::engine::Lane::{A, Admin, B, C};
use crate::engine::Property::{OneInspector, Progress, Settled};
use crate::engine::{Job, Lane, Properties, Search, Setup, Subject};
use crate::io::Order;
use crate::judge::steps::{LAST, STEPS};
use crate::judge::trial::describe;
use crate::judge::verdict::Verdict;

const SETUP: Setup = Setup { skips_polls: true, may_refuse: true, ..Setup::STORY };
const PROPERTIES: Properties = Properties::of(&[Settled, OneInspector, Progress]);

/// 届く注文と、入れる故障の数の上限。管理者の注文は、補充である。
/// 注文は `job(ワーカー, 届く秒, ID, 個数)` と書く。初めの在庫は 100 個である。
const TRIALS: [(&[Job], usize); 4] = [
    // 在庫をちょうど使い切る。
    (&[job(A, 0, 41, 60), job(B, 1, 42, 40)], 1),
    // あとの注文には足りない。
    (&[job(A, 0, 41, 60), job(B, 1, 42, 50)], 1),
    // キャンセルした注文が、補充のあとでもう一度届く。
    (&[job(A, 0, 41, 120), job(Admin, 1, 1, 30), job(B, 5, 41, 120)], 2),
    // キャンセルと補充のあとで、別の注文が届く。
    (&[job(A, 0, 41, 60), job(B, 1, 42, 50), job(Admin, 5, 1, 30), job(C, 6, 43, 50)], 1),
];

/// `second` 秒に `lane` へ届く、`quantity` 個の注文 `id`。
const fn job(lane: Lane, second: u64, id: u64, quantity: u64) -> Job {
    Job { lane, at: second * 1_000, order: Order { id, quantity, ..SETUP.order(lane) } }
}

/// 故障の少ない実行から順に試し、試した数を返す。
///
/// # Errors
///
/// 初めに見つかった、害のある実行。
pub fn check(subject: &dyn Subject) -> Result<usize, Box<Verdict>> {
    let faults = STEPS[LAST - 1].faults;
    let mut runs = 0;
    // 2 は、`TRIALS` の上限のうち、いちばん大きいものである。
    for bound in 0..=2 {
        for (jobs, _) in TRIALS.iter().filter(|(_, most_faults)| bound <= *most_faults) {
            let search = Search { setup: SETUP, jobs, faults, bound, properties: PROPERTIES };
            let outcome = search.run(subject, &|| true);
            runs += outcome.runs;
            if let Some(mut story) = outcome.failure {
                story.title = describe(SETUP, jobs);
                return Err(Box::new(Verdict::of(story, &[], PROPERTIES)));
            }
        }
    }
    Ok(runs)
}
