//! 章の図と表を、スナップショットに固定する。本は、このスナップショットから組み立てる。
//!
//! 反例の図では、性質か Raft の不変条件が破れる手にだけ、害の印があることも確かめる。

use anyhow::Result;
use chart::Impact;
use consensus::cluster::Cluster;
use consensus::{Command, Node, explored};
use golden::ModelRun;
use model_check::{Monitor, Narrate};
use sim::Property::{OneValid, TokensIncrease};
use sim::{Event, PropertyMonitor};

#[test]
fn every_figure_and_table_is_pinned() -> Result<()> {
    golden::assert_pinned!(consensus::chapter());
    Ok(())
}

/// 害の印のある手が、`monitor` の性質が破れる手と `also_harmful` の手だけであること。
fn assert_marked<M: Narrate + 'static>(
    run: &ModelRun<M>,
    monitor: &impl Monitor<M::Event>,
    also_harmful: &[usize],
) -> Result<()> {
    let timeline = run.draw()?;
    let broken = run.broken_steps(monitor)?;
    for (at, step) in timeline.steps.iter().enumerate() {
        let is_marked = step.effects.iter().any(|it| it.impact == Impact::Harm);
        assert_eq!(
            is_marked,
            broken.contains(&at) || also_harmful.contains(&at),
            "{} の手 {at}",
            run.name
        );
    }
    Ok(())
}

/// ログの `offset` 番目(0 から)に `command` を持つノードの数。
fn copies(nodes: [&Node; 3], (offset, command): (usize, Command)) -> usize {
    let entries = nodes.iter().filter_map(|node| node.log().entries.get(offset));
    entries.filter(|entry| entry.command == command).count()
}

/// 同じタームのリーダーが初めて 2 台になる手と、
/// クライアントに応答済みの取得が初めてログから消える手。
fn broken_invariants(run: &ModelRun<Cluster>) -> Result<Vec<usize>> {
    let actions = run.actions()?;
    let mut answered = Vec::new();
    let mut two_leaders = None;
    let mut erased = None;
    for (count, step) in (1..).zip(run.model.replay(&actions)?) {
        let before = step.before.nodes();
        let after = step.after.nodes();
        let leaders = after.into_iter().filter(|it| it.is_leader());
        let terms: Vec<_> = leaders.map(Node::term).collect();
        // 同じタームが 2 回現れたら、そのタームのリーダーは 2 台いる。
        if (1..terms.len()).any(|at| terms[..at].contains(&terms[at])) {
            two_leaders.get_or_insert(count);
        }

        // 応答済みの取得を持つノードが減ったら、その取得はログから消えている。
        if answered.iter().any(|grant| copies(after, *grant) < copies(before, *grant)) {
            erased.get_or_insert(count);
        }
        for fact in step.events {
            let Some(Event::Acquired { client, token }) = fact.event else { continue };
            // トークンは、取得を書いたインデックス(1 から)である。
            answered.push((token.0 as usize - 1, Command::Grant(client)));
        }
    }
    // 図は時間が進むだけの手を省くので、そこまでを描いて、図での手の番号に直す。
    let drawn_step = |count: usize| Ok(run.model.draw(&run.name, &actions[..count])?.len());
    two_leaders.into_iter().chain(erased).map(drawn_step).collect()
}

#[test]
fn harm_is_marked_exactly_where_a_property_breaks() -> Result<()> {
    let monitor = PropertyMonitor { asked: [OneValid, TokensIncrease].into_iter().collect() };
    for run in explored::pair_counterexamples() {
        assert_marked(&run, &monitor, &[])?;
    }
    for run in explored::renewal_counterexamples() {
        assert_marked(&run, &monitor, &[])?;
    }
    for run in explored::removal_counterexamples() {
        assert_marked(&run, &monitor, &broken_invariants(&run)?)?;
    }
    Ok(())
}
