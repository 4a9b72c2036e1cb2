//! この章の主張を確かめる。どの時点で落ちても止まっても、注文とジョブは 1 回だけ反映されるか。

use std::collections::BTreeSet;

use pinning::RunCell;
use recipes::Step::{Acknowledge, Clear, Send, SendWithKey, Take, TakeAndAdvance, TakeAndKeep};
use recipes::scheduler::{Fault, Recording, Run};
use recipes::{Step, Way, crashes, handover};

/// `workers` 人までが順に、または並んで処理したあとの、在庫から引いた回数と、
/// 外部の宛先が処理した回数。
///
/// `(1, 1)` だけが正しい。0 は処理漏れ、2 以上は重複である。
fn endings(
    consume: &'static [Step],
    relay: &'static [Step],
    workers: usize,
) -> BTreeSet<(u32, u32)> {
    let endings = Way { consume, relay }.endings(workers);
    assert!(endings.is_complete, "調べ終える前に打ち切った。どの手順も終わるかを確かめる。");
    endings.shops.iter().map(|shop| (shop.taken, shop.served)).collect()
}

#[test]
fn every_crash_is_tried_and_what_follows_it_too() {
    // 確認応答が最後なら、落ちるたびに再配信され、ワーカーの数まで重複する。
    let late = &[Take, Send, Acknowledge];
    assert_eq!(endings(late, &[], 1), [(1, 1)].into());
    assert_eq!(endings(late, &[], 2), [(1, 1), (2, 1), (2, 2)].into());
    assert!(endings(late, &[], 3).contains(&(3, 3)));

    // 確認応答が最初なら、落ちても再配信されず、残りの処理が漏れる。
    let early = &[Acknowledge, Take, Send];
    assert_eq!(endings(early, &[], 1), [(0, 0), (1, 0), (1, 1)].into());
}

/// 止まっていただけのワーカーは、ほかのワーカーが終えたあとで続きをする。
#[test]
fn a_worker_that_only_paused_goes_on_after_the_others() {
    assert_eq!(endings(&[SendWithKey, TakeAndAdvance], &[], 3), [(1, 1)].into());
    // 消してから送るので、落ちるだけなら 2 回は送らない。止まっていたワーカーは、重ねて送る。
    assert!(endings(&[TakeAndKeep, Acknowledge], &[Clear, Send], 2).contains(&(1, 2)));
}

#[test]
fn what_is_committed_together_is_never_apart() {
    let is_taken_once =
        |endings: BTreeSet<(u32, u32)>| endings.iter().all(|(taken, _)| *taken == 1);
    assert!(is_taken_once(endings(&[Send, TakeAndAdvance], &[], 3)));
    assert!(!is_taken_once(endings(&[Take, Acknowledge], &[], 2)));
}

#[test]
fn two_tables_and_a_key_survive_every_crash_and_every_pause() {
    assert_eq!(endings(&[TakeAndKeep, Acknowledge], &[SendWithKey, Clear], 3), [(1, 1)].into());
    // 片方のテーブルでも、宛先の覚えるキーでも、欠ければ破れる。
    assert!(endings(&[TakeAndKeep, Acknowledge], &[Send, Clear], 2).contains(&(1, 2)));
    assert!(endings(&[TakeAndKeep, Acknowledge], &[Clear, SendWithKey], 1).contains(&(1, 0)));
    assert!(endings(&[Take, Acknowledge, SendWithKey], &[], 1).contains(&(1, 0)));
}

/// 表の行の、在庫の更新と請求のセル。
fn cells(way: Way, workers: usize) -> Vec<String> {
    let words = |(RunCell::Text(words) | RunCell::Run(words, _))| words;
    crashes::row("方式", way, workers).into_iter().skip(1).map(words).collect()
}

/// 端末に出る、結末の行。
fn last_line(way: Way, limits: &[usize]) -> String {
    handover::play("", way, limits).timeline.text().lines().last().unwrap_or_default().to_owned()
}

#[test]
fn a_row_that_is_never_cleared_is_sent_for_ever() {
    let way = Way { consume: &[TakeAndKeep, Acknowledge], relay: &[SendWithKey] };
    assert_eq!(cells(way, 3), ["✗ 終わらない"; 2]);
    assert_eq!(
        last_line(way, &[3]),
        "結末: 【害】24 手で打ち切った。アウトボックスの行が消えない。在庫の更新は 1 回、請求は 1 回である"
    );
}

#[test]
fn an_order_that_is_never_acknowledged_is_taken_for_ever() {
    let way = Way { consume: &[Take], relay: &[] };
    assert_eq!(cells(way, 3), ["✗ 終わらない"; 2]);
    assert_eq!(
        last_line(way, &[20]),
        "結末: 【害】41 手で打ち切った。キューの注文が消えない。在庫の更新は 40 回、請求は 0 回である"
    );
}

#[test]
fn a_way_that_skips_work_is_not_safe_even_without_a_crash() {
    let way = Way { consume: &[TakeAndKeep, Acknowledge], relay: &[] };
    assert_eq!(last_line(way, &[]), "結末: 【害】注文は 1 件なのに、請求は 0 回だった");
    assert_eq!(cells(Way { consume: &[], relay: &[] }, 3), ["✗ 漏れることがある"; 2]);
}

#[test]
fn a_search_proves_nothing_without_workers_or_when_cut_off() {
    let way = Way { consume: &[TakeAndKeep, Acknowledge], relay: &[SendWithKey, Clear] };
    assert_eq!(cells(way, 0), ["✗ 誰も終えない"; 2]);
    assert_eq!(cells(way, 100), ["– 20,000 手で打ち切った(証明ではない。上限は MOST_TRIES)"; 2]);
}

/// `fault` をそれぞれの時点で起こした日の、最後の在庫。
///
/// ジョブは 100 個から 8 個を引く。92 が正しく、100 は実行漏れ、84 は二重実行である。
fn stocks(recording: Recording, fault: fn(usize) -> Fault) -> Vec<i64> {
    let play = |fault| Run::play(recording, fault).stock();
    recording.at_every_step(fault).into_iter().map(play).collect()
}

#[test]
fn a_record_apart_from_the_result_misses_or_repeats_the_job() {
    assert_eq!(stocks(Recording::Before, Fault::Crash), [92, 100, 92]);
    assert_eq!(stocks(Recording::After, Fault::Crash), [92, 92, 84, 92]);
    assert_eq!(stocks(Recording::After, Fault::Pause), [92, 84, 84, 92]);
}

#[test]
fn a_record_committed_with_the_result_counts_the_job_once() {
    assert_eq!(stocks(Recording::Together, Fault::Crash), [92; 3]);
    assert_eq!(stocks(Recording::Together, Fault::Pause), [92; 3]);
}
