//! この章の筋書きと表。

use golden::Provenance::{Model, Search};
use golden::{Chapter, TimelineSource};
use track::Program;

use crate::crashes::{ANSWER_LAST, BOXES};
use crate::{Fault, PROGRAM, Recording, Run, Way, crashes, handover, key, principle, scheduler};

/// この章の筋書きと表。
#[must_use]
pub fn chapter() -> Chapter {
    Chapter {
        name: "idempotency",
        timelines: vec![
            // この章の事故(ステップ 9)を、前の章のプログラムと、この章のプログラムで起こす。
            accident("redone", "同じ注文を 2 回反映する", clocks::PROGRAM, 9),
            accident("once", "注文の ID で、2 回目を見分ける", PROGRAM, 9),
            // 持ち主が止まる事故(ステップ 4)を、完成したプログラムで起こす。
            accident("mended", "止まっていた A がやり直し、在庫も出荷も合う", PROGRAM, 4),
            // A は、在庫の更新と出荷の 2 手を終え、ack の前に落ちる。
            crash("answer_last", "処理のあとで ack すると、二重に処理する", ANSWER_LAST, &[2]),
            // A はコミットの 1 手で落ちる。B はコミット、ack、出荷の 3 手で落ちる。
            crash(
                "boxes",
                "ワーカーが 2 回落ちても、在庫の更新と出荷は 1 回で済む",
                BOXES,
                &[1, 3],
            ),
            cron("again", "ロックは正しいのに、ジョブが 2 回動く", Recording::Never, Fault::Late),
            // A は、取得と実行記録の確認の 2 手を終え、コミットの前に止まる。
            cron(
                "overlap",
                "ジョブが重なっても、結果は 1 回だけ残る",
                Recording::Together,
                Fault::Pause(2),
            ),
        ],
        ..Chapter::default()
    }
    .with_run_table("keys", Model, || Ok(key::table()))
    .with_run_table("crashes", Search, || Ok(crashes::table()))
    .with_run_table("recordings", Model, || Ok(scheduler::table()))
    .with_run_table("principle", Model, || Ok(principle::table()))
}

/// `program` に、ステップ `step` の事故を起こさせる。
fn accident(name: &str, title: &'static str, program: Program, step: usize) -> TimelineSource {
    TimelineSource::model(name, move || track_chart::accident(title, program, step))
}

/// `way` のとおりに動くワーカーが、A から順に `limits` の数の手を終えて落ちる。
fn crash(name: &str, title: &'static str, way: Way, limits: &'static [usize]) -> TimelineSource {
    TimelineSource::model(name, move || handover::timeline(title, way, limits))
}

/// 実行記録を `recording` の時点で書く定期実行ジョブに、`fault` を起こす。
fn cron(name: &str, title: &'static str, recording: Recording, fault: Fault) -> TimelineSource {
    TimelineSource::model(name, move || scheduler::timeline(title, &Run::play(recording, fault)))
}
