//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use leader_election::{Ending, Epoch, Incident, Scenario, Timing};
use model_types::Clock;
use pinning::{Figure, Provenance, RunCell, RunTable, pin_figure};

/// 既定値の A が孤立する筋書き。ほかの筋書きは、これとの違いで書く。
const CUT: Scenario = Scenario::CUT;

#[test]
fn an_isolated_leader_stops_in_time_by_default() {
    let run = CUT.run("既定値の A が孤立する");
    pin_figure!(Figure::timeline("cut", Provenance::ProductModel, run.judged.timeline));
}

/// `RetryPeriod` との和が `LeaseDuration` を超えるまで、`RenewDeadline` を延ばす。
#[test]
fn a_long_renew_deadline_lets_workers_overlap() {
    let timing = Timing { lease_duration: 15, renew_deadline: 14, retry_period: 2 };
    let run = Scenario { timing, ..CUT }.run("RenewDeadline を延ばした A が孤立する");
    pin_figure!(Figure::timeline("long_deadline", Provenance::ProductModel, run.judged.timeline));
}

#[test]
fn workers_overlap_unless_the_old_one_stops_in_time() {
    let timing = Timing { renew_deadline: 14, ..Timing::KUBERNETES };
    let shutdown = |waits| Scenario { incident: Incident::Shutdown { waits }, ..CUT };
    let cases = [
        ("孤立(既定値)", CUT),
        ("孤立(直前の応答が 5 秒遅れる)", Scenario { reply_delay: 5, onset: 8, ..CUT }),
        ("孤立(RenewDeadline が 14 秒)", Scenario { timing, ..CUT }),
        ("孤立(終了処理が 5 秒)", Scenario { drain: 5, ..CUT }),
        ("孤立(B の時計が 1.25 倍速)", Scenario { clock: Clock::with_rate((5, 4)), ..CUT }),
        ("SIGTERM(すぐに解放)", shutdown(false)),
        ("SIGTERM(止まってから解放)", shutdown(true)),
    ];
    let row = |(name, scenario): (&str, Scenario)| {
        let run = scenario.run(name);
        let words = match run.overlap {
            0 => "重ならない".to_owned(),
            seconds => format!("{seconds} 秒重なる"),
        };
        vec![RunCell::text(name), run.judged.cell(&words)]
    };
    let header = ["A に起きること", "ワーカー"].map(str::to_owned).into();
    let table = RunTable { header, rows: cases.map(row).into() };
    pin_figure!(Figure::run_table("overlaps", Provenance::ProductModel, table));
}

#[test]
fn an_epoch_fences_off_a_paused_leader() {
    let incident = Incident::Pause { deletes: false };
    let scenario = Scenario { epoch: Epoch::Counter, incident, ..CUT };
    let run = scenario.run("一時停止していたリーダーが書く");
    pin_figure!(Figure::timeline("fenced", Provenance::ProductModel, run.judged.timeline));
}

#[test]
fn only_a_database_counter_outlives_a_deleted_lease() {
    let epochs = [
        ("なし", Epoch::None),
        ("leaseTransitions", Epoch::Transitions),
        ("DB のカウンター", Epoch::Counter),
    ];
    // 列の見出しと、運用者が Lease を削除するか。
    let pause = "A が一時停止";
    let deletion = "さらに Lease を削除";
    let cases = [(pause, false), (deletion, true)];
    let row = |(name, epoch)| {
        let mut cells = vec![RunCell::text(name)];
        for (case, deletes) in cases {
            let scenario = Scenario { epoch, incident: Incident::Pause { deletes }, ..CUT };
            let run = scenario.run(&format!("{case}(エポック: {name})"));
            let words = match run.ending {
                Ending::LostUpdate => "更新の消失".to_owned(),
                Ending::HolderRejected(who) => format!("新しい {who} を拒否"),
                _ if run.overlap > 0 => format!("{} 秒重なる", run.overlap),
                Ending::Protected => "A を拒否".to_owned(),
                Ending::Untouched => "誰も出荷しない".to_owned(),
                Ending::Shipped(_) | Ending::BothShipped => "競合しない".to_owned(),
            };
            cells.push(run.judged.cell(&words));
        }
        cells
    };
    let header = ["エポック", pause, deletion].map(str::to_owned).into();
    let table = RunTable { header, rows: epochs.map(row).into() };
    pin_figure!(Figure::run_table("epochs", Provenance::ProductModel, table));
}
