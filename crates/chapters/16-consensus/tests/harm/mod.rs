//! 反例の図で害の起きる手を、図の印を見ずに求める。

use anyhow::Result;
use consensus::cluster::Cluster;
use consensus::{Command, Node};
use model_check::{Narrate, judge};
use model_types::Property::{OneValid, TokensIncrease};
use model_types::{Event, ObservedEvent, PropertyMonitor};
use pinning::ModelRun;

/// 複製したロックサービスに求める性質が、初めて破れる手。性質ごとに求め、小さい順に重複なく返す。
pub(crate) fn broken_steps<M>(run: &ModelRun<M>) -> Result<Vec<usize>>
where
    M: Narrate<Event = ObservedEvent> + 'static,
{
    let actions = run.actions()?;
    let mut events = Vec::new();
    // 出来事ごとの、それが起きるまでに実行した手の数。
    let mut counts = Vec::new();
    for (count, transition) in (1..).zip(run.model.replay(&actions)?) {
        events.extend(transition.events);
        counts.resize(events.len(), count);
    }

    // `judge` は出来事の順に返すので、番号は小さい順に並び、同じ番号は隣り合う。
    let monitor = PropertyMonitor { asked: [OneValid, TokensIncrease].into_iter().collect() };
    let mut steps = Vec::new();
    for (event, _) in judge(&monitor, &events) {
        // 時刻が進むだけの手は図に出ないので、そこまでを描いて番号を求める。
        steps.push(run.model.draw(&run.name, &actions[..counts[event]])?.len());
    }
    steps.dedup();
    Ok(steps)
}

/// 性質か、Raft の不変条件が破れる手。
pub(crate) fn in_raft(run: &ModelRun<Cluster>) -> Result<Vec<usize>> {
    let mut steps = broken_steps(run)?;
    steps.extend(broken_invariants(run)?);
    steps.sort_unstable();
    steps.dedup();
    Ok(steps)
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
