//! 第 8 章「延長と時計」の図と規則。
//! 筋書きに書ける手と、時系列の記号は、`crates/kit/scenario/src/lib.rs` にある。
#![cfg(test)]

use std::time::Duration;

use chart::Table;
use clocks::variants::{MARGIN_STEP, WITH_MARGIN};
use clocks::{Case, margin};
use pinning::{Figure, Provenance};
use scenario::*;
use track::engine::{Harm, Run, Setup};
use track::{Ms, Order};

/// 事故の図の見せ方。結末はどれも同じなので、A の思い違いを描き分ける。
const MISTAKES: View = View { shows_mistakes: true, ..View::MACHINE };

// 時系列

/// 前の章のプログラムで起こす事故。A の注文は 4 箱で、1 箱の検品に 4 秒かかる。
#[test]
fn a_long_order_outlives_its_lease() {
    let mut run = Scenario::new(&restart::PROGRAM).ttl(10_000).view(MISTAKES);
    run.long_order(A, 3, 4, 4_000);
    run.wait(1_000);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: restart、リース期間: 10 秒
    手  秒  二重  A  B  ロック     検品機  出来事
    0   0               (空き)     (空き)
    1   0         |     A 期限 10  (空き)  A: 取得、トークン 1
    2   0         |     A 期限 10  A       A: 検品
    3   4         |     A 期限 10  A       A: 検品
    4   8         |     A 期限 10  A       A: 検品、12 秒まで、期限を見ない
    5   10        |     (空き)     A       ロック: 失効
    6   10  !!    |  |  B 期限 20  A       B: 取得、トークン 2
    7   10  !!    |  |  B 期限 20  A と B  B: 検品
                                           【害】同時に検品
    結末: 【害】A が検品している最中に、B も検品機を使った
    ");
    pin_figure!(run.figure("outlived", "リースが切れたあとも、検品を続ける"));
}

/// 同じ筋書きを、この章のプログラムで実行する。
#[test]
fn the_worker_renews_before_time_runs_out() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000).view(View::MACHINE);
    run.long_order(A, 3, 4, 4_000);
    run.wait(1_000);
    run.order(B, 5);
    run.finish();
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: clocks、リース期間: 10 秒
    手  秒  二重  A  B  ロック     検品機  出来事
    0   0               (空き)     (空き)
    1   0         |     A 期限 10  (空き)  A: 取得、トークン 1
    2   0         |     A 期限 10  A       A: 検品
    3   4         |     A 期限 10  A       A: 検品
    4   8         |     A 期限 18  (空き)  A: 延長
    5   8         |     A 期限 18  A       A: 検品
    6   12        |     A 期限 18  A       A: 検品
    7   16              (空き)     (空き)  A: 解放
    8   16           |  B 期限 26  (空き)  B: 取得、トークン 2
    9   16           |  B 期限 26  B       B: 検品
    結末: 16 秒に B が引き継ぎ、持ち主は重ならなかった
    ");
    pin_figure!(run.figure("renewed", "期限が足りなくなる前に延長する"));
    run.show();
}

#[test]
fn counting_from_the_reply_overruns_the_lease() {
    let mut run = Scenario::new(&clocks::hearing::PROGRAM).ttl(10_000).view(MISTAKES);
    run.long_order(A, 3, 3, 3_000);
    run.delay(A, Acquire, 2_000);
    run.wait(10_000);
    run.order(B, 5);
    run.after(B, Inspect);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: clocks::hearing、リース期間: 10 秒
    手  秒  二重  A  B  ロック     検品機  出来事
    0   0               (空き)     (空き)
    1   0               A 期限 10  (空き)  A: 取得、トークン 1
                                           ロック:【故障】2 秒の応答の遅れ
    2   2         |     A 期限 10  (空き)  ロック: 1 手目の送信 -> A: あと 10 秒
    3   2         |     A 期限 10  (空き)  A: 期限 12 のつもり
    4   2         |     A 期限 10  A       A: 検品
    5   5         |     A 期限 10  A       A: 検品
    6   8         |     A 期限 10  A       A: 検品、11 秒まで
    7   10        |     (空き)     A       ロック: 失効
    8   10  !!    |  |  B 期限 20  A       B: 取得、トークン 2
    9   10  !!    |  |  B 期限 20  A と B  B: 検品
                                           【害】同時に検品
    結末: 【害】A が検品している最中に、B も検品機を使った
    ");
    pin_figure!(run.figure("from_hearing", "応答を受け取ってから数える"));
}

/// 同じ筋書きを、この章のプログラムで実行する。A の期限は 8 秒の時点である。
#[test]
fn the_deadline_counts_from_before_the_request() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000).view(MISTAKES);
    run.long_order(A, 3, 3, 3_000);
    run.delay(A, Acquire, 2_000);
    run.wait(10_000);
    run.order(B, 5);
    run.after(B, Inspect);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: clocks、リース期間: 10 秒
    手  秒  二重  A  B  ロック     検品機  出来事
    0   0               (空き)     (空き)
    1   0               A 期限 10  (空き)  A: 取得、トークン 1
                                           ロック:【故障】2 秒の応答の遅れ
    2   2         |     A 期限 10  (空き)  ロック: 1 手目の送信 -> A: あと 10 秒
    3   2         |     A 期限 10  A       A: 検品
    4   5         |     A 期限 10  A       A: 検品
    5   8         |     A 期限 18  (空き)  A: 延長
    6   8         |     A 期限 18  A       A: 検品
    7   11              (空き)     (空き)  A: 解放
    8   11           |  B 期限 21  (空き)  B: 取得、トークン 2
    9   11           |  B 期限 21  B       B: 検品
    結末: 11 秒に B が引き継ぎ、持ち主は重ならなかった
    ");
}

/// この章のワーカーのままで、`io.now()` だけが壁時計のように戻る。
#[test]
fn a_clock_that_steps_back_overruns_the_lease() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000).view(MISTAKES);
    run.long_order(A, 3, 4, 4_000);
    run.wait(6_000);
    run.step_clock(A, -5_000);
    run.wait(4_000);
    run.order(B, 5);
    run.after(B, Inspect);
    insta::assert_snapshot!(run.timeline(), @"
    プログラム: clocks、リース期間: 10 秒
    手  秒  二重  A  B  ロック     検品機  出来事
    0   0               (空き)     (空き)
    1   0         |     A 期限 10  (空き)  A: 取得、トークン 1
    2   0         |     A 期限 10  A       A: 検品
    3   4         |     A 期限 10  A       A: 検品
    4   6         |     A 期限 10  A       A:【故障】時計が 5 秒戻った
    5   8         |     A 期限 10  A       A: 検品、12 秒まで、今は 3 秒のつもり
    6   10        |     (空き)     A       ロック: 失効
    7   10  !!    |  |  B 期限 20  A       B: 取得、トークン 2
    8   10  !!    |  |  B 期限 20  A と B  B: 検品
                                           【害】同時に検品
    結末: 【害】A が検品している最中に、B も検品機を使った
    ");
    pin_figure!(run.figure("stepped_back", "期限を数えている壁時計が戻る"));
}

// 表

/// 水晶発振器の誤差。単位は ppm。出典: Microsoft の "Acquiring high-resolution time stamps"。
const CRYSTAL: u32 = 50;
/// Linux で時計の速さを変えられる上限。単位は ppm。出典: chrony 4.8 の chrony.conf(5)。
const LINUX_LIMIT: u32 = 100_000;

/// chrony を動かす Linux の、ドリフトの上限。引数は同じ名前の設定で、単位はどれも ppm。
fn under_chrony(maxslewrate: u32, maxdrift: u32) -> u32 {
    (maxslewrate + maxdrift).min(LINUX_LIMIT) + CRYSTAL
}

/// 時刻同期の設定ごとの、10 秒のリースのマージン。ミリ秒に切り上げる。
#[test]
fn time_sync_needs_more_margin_than_the_crystal() {
    // 時刻を補正する速さを、既定より小さく抑えた設定。
    let maxslewrate = 1_000;
    let maxdrift = 500;
    let bounds = [
        ("時刻同期なし(水晶の誤差だけ)".to_owned(), CRYSTAL),
        (
            format!("chrony(maxslewrate {maxslewrate}、maxdrift {maxdrift})"),
            under_chrony(maxslewrate, maxdrift),
        ),
        // 2 つの数は、chrony.conf(5) にある既定値である。
        ("chrony(既定の設定)".to_owned(), under_chrony(83_333, 500_000)),
    ];
    let lease = Duration::from_secs(10);
    let rows = bounds.map(|(name, ppm)| {
        let millis = margin(lease, ppm).as_nanos().div_ceil(1_000_000);
        let [ppm, millis] = [ppm as usize, millis as usize].map(chart::grouped);
        [name, format!("{ppm} ppm"), format!("{millis} ミリ秒")]
    });
    let heading = format!("{} 秒のリースのマージン", lease.as_secs());
    let table = Table::of(["時刻同期の設定", "ドリフトの上限", &heading], rows);
    pin_figure!(Figure::table("real_margins", Provenance::Input, table));
}

// 規則

/// 8 秒ちょうどで終わる注文は延長せず、それを少しでも超える注文は延長する。
#[test]
fn the_worker_leaves_a_fifth_of_the_lease_as_margin() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 2, 4_000);
    run.long_order(B, 5, 2, 4_001);
    run.finish();
    assert!(run.calls(A, &[Renew]).is_empty());
    assert_eq!(run.calls(B, &[Renew]).len(), 1);
}

#[test]
fn a_slow_grant_leaves_less_time_not_a_later_deadline() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 2, 4_000);
    run.delay(A, Acquire, 2_000);
    run.finish();
    assert_eq!(run.calls(A, &[Renew]).len(), 1);
}

/// 8 秒の時点で送った延長の期限は 16 秒なので、18 秒までかかる 4 箱目の前にも延長する。
#[test]
fn a_renewed_deadline_also_counts_from_before_the_request() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 4, 4_000);
    run.delay(A, Renew, 2_000);
    run.finish();
    assert_eq!(run.calls(A, &[Renew]).len(), 2);
}

#[test]
fn the_worker_stops_inspecting_when_it_cannot_renew() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 4, 4_000);
    run.hold(A, Renew);
    run.after(A, Release);
    assert_eq!(run.calls(A, &[Inspect]).len(), 2);
    assert_eq!(run.stock(), 100);
}

#[test]
fn the_worker_reads_the_clock_again_after_a_renewal() {
    let mut run = Scenario::new(&clocks::PROGRAM).ttl(10_000);
    run.long_order(A, 3, 4, 4_000);
    run.after(A, Renew);
    run.pause(A);
    run.wait(7_000);
    run.resume(A);
    run.after(A, Release);
    assert_eq!(run.calls(A, &[Inspect]).len(), 2);
}

/// ワーカーの時計は 25% 遅く、サーバーの時計は 25% 速い。
/// A は 0.1 秒の箱を期限まで検品し続け、B は空くのを待つ。
fn harm_at_worst_drift(margin: Ms) -> Option<Harm> {
    let setup = Setup { worker_clock: 75, lock_clock: 125, ..Setup::STORY };
    let mut run = Run::new(&WITH_MARGIN[(margin / MARGIN_STEP) as usize], setup, &[]);
    run.start_with(A, Order { inspection: 100, ..setup.order(A) });
    run.until(1_000);
    run.start_with(B, Order { inspection: 100, ..setup.order(B) });
    run.settle();
    run.trace("").harm(View::MACHINE.properties).map(|(_, harm)| harm)
}

#[test]
fn the_derived_margin_is_enough_and_a_step_less_is_not() {
    let margin = Case::PAGE.margin() * 1_000;
    assert_eq!(harm_at_worst_drift(margin), None);
    let overlap = Harm::Overlap { first: A, second: B, is_overrun: true };
    assert_eq!(harm_at_worst_drift(margin - MARGIN_STEP), Some(overlap));
}

/// 読者のコードと同じ判定にかける。
#[test]
fn the_judge_passes_the_printed_code() {
    track::judge::assert_passes(&clocks::PROGRAM, 8);
}
