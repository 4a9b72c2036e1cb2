//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use anyhow::Result;
use chart::Table;
use lease_length::{MINUTE, Trace, adaptive_graph, adaptive_table, fixed_table, response_graph};
use pinning::{Figure, Provenance, pin_figure};

/// CPU を制限して測った 1 時間。測り方は `measured/README.md` にある。
const THROTTLED: &str = include_str!("../measured/throttled.csv");

#[test]
fn a_throttled_process_pauses_for_seconds() -> Result<()> {
    let traces = [
        ("無負荷", Trace::parse(include_str!("../measured/idle.csv"))?),
        ("ビルド中", Trace::parse(include_str!("../measured/building.csv"))?),
        ("CPU 制限", Trace::parse(THROTTLED)?),
    ];
    let rows = traces.map(|(name, trace)| {
        let [median, p99, longest] = [50, 99, 100].map(|it| format!("{} ms", trace.percentile(it)));
        [format!("{name}({} 分)", trace.duration() / MINUTE), median, p99, longest]
    });
    let table = Table::of(["条件", "中央値", "p99", "最長"], rows);
    pin_figure!(Figure::table("pauses", Provenance::Recording, table));
    Ok(())
}

#[test]
fn a_longer_lease_expires_less_but_hands_over_later() -> Result<()> {
    let trace = Trace::parse(THROTTLED)?;
    let lengths = [1_500, 3_000, 4_500, 15_000, 30_000];
    pin_figure!(Figure::table("lengths", Provenance::Model, fixed_table(&trace, &lengths)));
    Ok(())
}

#[test]
fn response_times_soar_near_saturation() {
    let percents = [50, 60, 70, 80, 90, 95, 100, 105, 110];
    let seconds = 60;
    let graph = response_graph(&percents, seconds);
    pin_figure!(Figure::drawing("saturation", Provenance::Model, graph));
}

#[test]
fn an_adaptive_lease_follows_the_renewal_gaps() -> Result<()> {
    let trace = Trace::parse(THROTTLED)?;
    let interval = 200;
    pin_figure!(Figure::drawing("following", Provenance::Model, adaptive_graph(&trace, interval)));
    Ok(())
}

#[test]
fn adapting_beats_a_fixed_lease_of_the_same_mean() -> Result<()> {
    let trace = Trace::parse(THROTTLED)?;
    let interval = 200;
    pin_figure!(Figure::table("compared", Provenance::Model, adaptive_table(&trace, interval)));
    Ok(())
}
