//! この章が本に載せる図と表。

use golden::Provenance::{Concept, ProductModel};
use golden::{Chapter, DrawingSource, RunCell, RunTable, TimelineSource};
use sim::Clock;

use crate::elector::Timing;
use crate::ruler;
use crate::simulation::{Epoch, Incident, Scenario};
use crate::stock::Ending;

/// 既定値の A が孤立する筋書き。ほかの筋書きは、これとの違いで書く。
const CUT: Scenario = Scenario::CUT;
/// `RetryPeriod` との和が `LeaseDuration` を超えるまで、`RenewDeadline` を延ばした設定。
const LONG_DEADLINE: Scenario =
    Scenario { timing: Timing { renew_deadline: 14, ..CUT.timing }, ..CUT };

/// この章の図と表。
#[must_use]
pub fn chapter() -> Chapter {
    let named = |name, title: &'static str, scenario: Scenario| {
        TimelineSource::new(name, ProductModel, move || Ok(scenario.run(title).timeline))
    };
    let timelines = vec![
        named("cut", "既定値の A が孤立する", CUT),
        named("long_deadline", "RenewDeadline を延ばした A が孤立する", LONG_DEADLINE),
        named("fenced", "一時停止していたリーダーが書く", paused(Epoch::Counter, false)),
    ];
    let make = || Ok(ruler::draw([CUT, LONG_DEADLINE]));
    let drawings = vec![DrawingSource { name: "ruler", provenance: Concept, make }];
    Chapter { name: "leader-election", timelines, drawings, ..Chapter::default() }
        .with_run_table("overlaps", ProductModel, || Ok(overlaps()))
        .with_run_table("epochs", ProductModel, || Ok(epochs()))
}

/// A が一時停止する筋書き。`deletes` なら、その間に運用者が Lease を削除する。
fn paused(epoch: Epoch, deletes: bool) -> Scenario {
    Scenario { epoch, incident: Incident::Pause { deletes }, ..CUT }
}

/// A に起きることごとの、2 つのワーカーが重なる秒数。
fn overlaps() -> RunTable {
    let shutdown = |waits| Scenario { incident: Incident::Shutdown { waits }, ..CUT };
    let cases = [
        ("孤立(既定値)", CUT),
        ("孤立(RenewDeadline が 14 秒)", LONG_DEADLINE),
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
        vec![RunCell::text(name), RunCell::run(run.overlap > 0, &words, run.timeline)]
    };
    let header = ["A に起きること", "ワーカー"].map(str::to_owned).into();
    RunTable { header, rows: cases.map(row).into() }
}

/// エポックの作り方ごとの、一時停止していた A の書き込みの結末。
fn epochs() -> RunTable {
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
            let run = paused(epoch, deletes).run(&format!("{case}(エポック: {name})"));
            let (is_harmful, words) = match run.ending {
                Ending::LostUpdate => (true, "更新の消失"),
                Ending::HolderRejected => (true, "新しい B を拒否"),
                Ending::Protected => (false, "A を拒否"),
                Ending::Untouched | Ending::Shipped(_) => (false, "競合しない"),
            };
            cells.push(RunCell::run(is_harmful, words, run.timeline));
        }
        cells
    };
    let header = ["エポック", pause, deletion].map(str::to_owned).into();
    RunTable { header, rows: epochs.map(row).into() }
}
