//! 章の図と表。本は、ここで固定したスナップショットから組み立てる。

use anyhow::Result;
use leaderless::Writer::{A, B};
use leaderless::{Action, Cluster, Guarantee, GuaranteeMonitor, Stamp, Timestamp, digits};
use model_check::Narrate as _;
use model_types::{Client, Nodes, Token};
use pinning::{Figure, NoCounterexample as _, Provenance, RunCell, RunTable, explore, pin_figure};

const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

#[test]
fn a_newer_token_outranks_any_sequence_number() {
    let last = (1 << Timestamp::COUNTER_BITS) - 1;
    let writes = [
        (Client::A, "A の 97", Timestamp { token: Token(1), counter: 2 }),
        (Client::A, "A の上限", Timestamp { token: Token(1), counter: last }),
        (Client::B, "B の 95", Timestamp { token: Token(2), counter: 1 }),
    ];
    pin_figure!(Figure::drawing("digits", Provenance::Concept, digits::draw(writes)));
}

/// B の書き込みが届かなかった N3 に、A の書き込みが遅れて届く。
/// C は、その N3 を含む 2 ノードから読む。
#[test]
fn a_quorum_read_sees_past_a_late_zombie_write() -> Result<()> {
    let actions = [
        Action::Write(A, Nodes::NONE),
        Action::Write(B, Nodes::of([N1, N2])),
        Action::Land(A, N3),
        Action::Land(A, N1),
        Action::Read(Nodes::of([N2, N3])),
    ];
    let timeline = Cluster::QUORUM.draw("ゾンビの書き込みが遅れて届く", &actions)?;
    pin_figure!(Figure::timeline("late_zombie", Provenance::Model, timeline));
    Ok(())
}

#[test]
fn a_fresh_read_needs_both_tokens_and_a_quorum() -> Result<()> {
    let settings = [
        ("トークンで比べ、2 ノードから読む", Cluster::QUORUM),
        ("トークンで比べ、1 ノードから読む", Cluster { writes: 2, reads: 1, ..Cluster::QUORUM }),
        ("時刻で比べ、2 ノードから読む", Cluster { stamp: Stamp::Clock, ..Cluster::QUORUM }),
    ];

    let mut header = vec!["設定".to_owned()];
    header.extend(Guarantee::ALL.map(|guarantee| guarantee.name().to_owned()));
    let mut rows = Vec::new();
    for (setting, cluster) in settings {
        let mut row = vec![RunCell::text(setting)];
        for guarantee in Guarantee::ALL {
            row.push(claim(setting, cluster, guarantee)?);
        }
        rows.push(row);
    }
    pin_figure!(Figure::run_table("guarantees", Provenance::Search, RunTable { header, rows }));
    Ok(())
}

/// 保証が成り立つか、最短の反例で何が起きるか。
fn claim(setting: &str, cluster: Cluster, guarantee: Guarantee) -> Result<RunCell> {
    let report = explore(setting, &cluster, &GuaranteeMonitor, |it| it.has(guarantee as usize))?;
    let Some(actions) = report.path(guarantee as usize) else {
        return Ok(RunCell::text(report.cell("成り立つ")));
    };
    let violation = match guarantee {
        Guarantee::DoneIsRead => "古い値が返る",
        Guarantee::ZombieNeverSucceeds => "成功する",
    };
    let title = format!("「{}」の反例({setting})", guarantee.name());
    Ok(RunCell::run(true, violation, cluster.draw(&title, actions)?))
}
