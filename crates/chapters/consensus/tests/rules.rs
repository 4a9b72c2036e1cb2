//! Raft の規則と、探索の記録。

use anyhow::{Context as _, Result};
use consensus::Command::{Grant, Noop, Release, Renew};
use consensus::{
    Body, Group, Message, ReplicatedLock, Rule, Rules, cluster, decide, explored, reads, stories,
};
use lease::LockService;
use model_check::{Limits, Model, Narrate as _, Unwatched};
use sim::Client::{self, A, B};
use sim::{Clock, Holder, Lock, Nodes, Token};

const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

fn to(node: usize) -> Nodes {
    Nodes::only(node)
}

/// `holds` は、すべての規則があれば成り立ち、`rule` を省くと成り立たない。
#[track_caller]
fn needs(rule: Rule, holds: fn(&mut Group) -> Option<bool>) {
    let rules = Rules::new(3, 10);
    assert_eq!(holds(&mut Group::new(rules)), Some(true), "{rule:?} が守られていない");
    assert_eq!(holds(&mut Group::new(rules.without(rule))), Some(false), "{rule:?} は要らない");
}

#[test]
fn nobody_leads_without_a_majority() {
    needs(Rule::MajorityVotes, |group| {
        Some(!group.elect(N3, Nodes::NONE) && !group.nodes[N3].is_leader())
    });
}

#[test]
fn a_node_votes_once_in_a_term() {
    needs(Rule::OneVote, |group| Some(group.elect(N2, to(N1)) && !group.elect(N3, to(N1))));
}

#[test]
fn a_candidate_with_an_older_log_gets_no_vote() {
    needs(Rule::UpToDate, |group| Some(group.commit(N1, Noop, to(N2)) && !group.elect(N3, to(N2))));
}

#[test]
fn a_request_of_an_old_term_changes_no_log() {
    needs(Rule::RefuseOld, |group| {
        group.elect(N3, to(N2));
        group.commit(N1, Noop, to(N2));
        Some(group.nodes[N2].log().entries.is_empty())
    });
}

#[test]
fn a_vote_of_an_old_term_is_not_counted() {
    needs(Rule::IgnoreOld, |Group { rules, nodes }| {
        nodes[N3].campaign(rules);
        let request = nodes[N3].request(N2, 0)?;
        let vote = nodes[N2].receive(rules, &request)?;
        nodes[N3].campaign(rules);
        nodes[N3].receive(rules, &vote);
        Some(!nodes[N3].is_leader())
    });
}

#[test]
fn an_append_that_leaves_a_gap_is_refused() {
    needs(Rule::MatchPrevious, |Group { rules, nodes }| {
        nodes[N1].propose(rules, Noop);
        nodes[N1].propose(rules, Noop);
        let second = nodes[N1].request(N2, 1)?;
        nodes[N2].receive(rules, &second);
        Some(nodes[N2].log().entries.is_empty())
    });
}

#[test]
fn a_late_append_removes_nothing() {
    needs(Rule::KeepMatching, |group| {
        group.commit(N1, Noop, to(N2));
        let late = group.nodes[N1].request(N2, 0)?;
        group.commit(N1, Noop, to(N2));
        group.nodes[N2].receive(&group.rules, &late);
        Some(group.nodes[N2].log() == group.nodes[N1].log())
    });
}

#[test]
fn nothing_commits_without_a_majority() {
    needs(Rule::MajorityCopies, |group| Some(!group.commit(N1, Grant(A), Nodes::NONE)));
}

#[test]
fn an_older_entry_commits_only_with_a_new_one() {
    needs(Rule::OwnTerm, |group| {
        group.commit(N1, Grant(A), Nodes::NONE);
        let is_copied = group.elect(N1, to(N2)) && group.round(N1, to(N2));
        let waits = group.nodes[N1].committed(&group.rules) == 0;
        Some(is_copied && waits && group.commit(N1, Noop, to(N2)))
    });
}

#[test]
fn a_committed_noop_keeps_the_rival_of_figure_8_from_winning() -> Result<()> {
    let (cluster, actions) = stories::with_noop()?;
    let run = cluster.replay(&actions)?;
    let committed = |step: usize| run[step - 1].after.nodes()[N1].committed(&cluster.rules);
    assert_eq!([committed(8), committed(10)], [0, 2]);
    let rival = run.last().context("手がない")?.after.nodes()[N3];
    assert_eq!((rival.term(), rival.is_leader()), (4, false));
    Ok(())
}

#[test]
fn a_vote_survives_a_restart() {
    needs(Rule::DurableVote, |group| {
        group.elect(N2, to(N1));
        group.nodes[N1].restart(&group.rules);
        Some(!group.elect(N3, to(N1)))
    });
}

#[test]
fn the_log_survives_a_restart() {
    needs(Rule::DurableLog, |group| {
        group.commit(N1, Grant(A), to(N2));
        group.nodes[N2].restart(&group.rules);
        Some(group.nodes[N2].log().holder().is_some())
    });
}

#[test]
fn a_new_leader_counts_the_lease_anew() {
    needs(Rule::Recount, |group| {
        group.commit(N1, Grant(A), to(N2));
        group.nodes[N1].tick(9);
        Some(group.elect(N2, to(N3)) && group.nodes[N2].remaining() == 10)
    });
}

#[test]
fn only_the_unexpired_holder_renews() {
    let mut group = Group::new(Rules::new(3, 10));
    let [mine, other] = [1, 2].map(|token| Holder { client: A, token: Token(token) });
    let admits =
        |group: &Group, by| [Renew(by), Release(by)].map(|it| group.clone().commit(N1, it, to(N2)));
    group.commit(N1, Grant(A), to(N2));
    assert_eq!([admits(&group, mine), admits(&group, other)], [[true; 2], [false; 2]]);
    group.nodes[N1].tick(10);
    assert_eq!(admits(&group, mine), [false, true]);
}

/// 7 通りの手の `nth` 番目を実行する。トークンは値を見ず、増えたかだけを見る。
fn observed(lock: &mut impl Lock, nth: usize) -> Result<String> {
    let (client, issued) = ([A, B][nth % 2], lock.issued());
    let event = match nth / 2 {
        0 => Some(lock.acquire(client)?),
        1 => Some(lock.renew(client)?),
        2 => Some(lock.release(client)),
        _ => lock.tick(1)?,
    };
    let (kind, holder) = (event.as_ref().map(std::mem::discriminant), lock.holder());
    Ok(format!(
        "{:?}",
        (kind, holder.map(|it| it.client), lock.expiry(), lock.issued().cmp(&issued))
    ))
}

#[test]
fn the_log_behaves_as_the_lock_of_the_lease_chapter() -> Result<()> {
    let mut open = vec![(ReplicatedLock::new(2), LockService::new(2), 6)];
    while let Some((log, single, left)) = open.pop() {
        for nth in 0..7 {
            let (mut log, mut single) = (log.clone(), single);
            assert_eq!(observed(&mut log, nth)?, observed(&mut single, nth)?);
            open.extend((left > 1).then_some((log, single, left - 1)));
        }
    }
    Ok(())
}

#[test]
fn whoever_runs_alone_decides_wherever_the_others_crashed() -> Result<()> {
    let [(_, memo), _, _, _, (_, row), ..] = explored::recipes();
    for recipe in [memo, row] {
        for (state, ()) in model_check::graph(&recipe, &Unwatched, Limits::NONE).states {
            for client in Client::ALL.into_iter().take(recipe.clients) {
                let mut state = state;
                let actions = [decide::Action::Expire, decide::Action::Next(client)].repeat(9);
                let done = actions
                    .into_iter()
                    .find(|action| !recipe.step(&mut state, *action, &mut vec![]));
                done.context("1 人で動いても、決められない")?;
            }
        }
    }
    Ok(())
}

#[test]
fn two_who_keep_overtaking_each_other_never_decide() {
    let (_, row) = explored::recipes()[4];
    let (mut state, mut decided) = (row.start(), Vec::new());
    // 読み終えたところで失効し、相手が登録する。2 巡目からは、拒否される書き込みの 1 手が増える。
    for (client, steps) in [(A, 3), (B, 3)].into_iter().chain([(A, 4), (B, 4)].repeat(50)) {
        let actions =
            [vec![decide::Action::Next(client); steps], vec![decide::Action::Expire]].concat();
        assert!(actions.into_iter().all(|action| row.step(&mut state, action, &mut decided)));
    }
    assert_eq!(decided, []);
}

#[test]
fn neither_a_stranger_nor_the_leader_itself_makes_a_second_copy() {
    let mut group = Group::new(Rules::new(3, 10));
    assert!(!group.commit(N1, Noop, to(N1)));
    let stored = Message { from: 3, to: N1, term: 1, body: Body::Stored(1) };
    group.nodes[N1].receive(&group.rules, &stored);
    assert_eq!(group.nodes[N1].committed(&group.rules), 0);
}

#[test]
fn a_leader_of_five_is_confirmed_by_two_others() {
    let mut group = Group::new(Rules::new(5, 10));
    assert!(!group.round(N1, to(N2)) && group.round(N1, Nodes::of([N2, N3])));
    assert!(!group.commit(N1, Noop, to(N2)) && group.commit(N1, Noop, Nodes::of([N2, N3])));
}

/// `actions` を実行して起きたこと。
fn events<M: Model>(model: &M, actions: &[M::Action]) -> Vec<M::Event> {
    let (mut state, mut events) = (model.start(), Vec::new());
    assert!(actions.iter().all(|action| model.step(&mut state, *action, &mut events)));
    events
}

#[test]
fn a_committed_renewal_makes_the_holder_valid_without_a_new_token() {
    use cluster::Action::{Ask, Send, Tick};
    let copy = Send(N1, N2, 0, cluster::Delivery::Answered);
    let renew = Ask(A, N1, Renew(Holder { client: A, token: Token(1) }));
    let facts =
        events(&explored::ranges()[1], &[Ask(A, N1, Grant(A)), copy, Tick, renew, Tick, copy]);
    assert!(facts[1].valid.has(A) && facts[1].event.is_none());
}

#[test]
fn an_entry_counts_as_proposed_before_it_is_copied() -> Result<()> {
    use cluster::Action::{Ask, Note};
    let run = explored::ranges()[1].replay(&[Ask(A, N1, Grant(A)), Note(N1, Noop)])?;
    assert_eq!([run[0].after.proposed(), run[1].after.proposed()], [1, 2]);
    Ok(())
}

#[test]
fn a_run_without_a_grant_does_not_claim_that_one_survived() -> Result<()> {
    let timeline = explored::ranges()[1].draw("", &[cluster::Action::Campaign(N3)])?;
    assert_eq!(timeline.outcome, "どの性質も破れなかった");
    Ok(())
}

#[test]
fn a_leader_lease_runs_from_the_last_heartbeat() -> Result<()> {
    use reads::Action::{Heartbeat, Read, Tick};
    let reads = reads::Reads { way: reads::Way::LeaderLease(2), clock: Clock::RIGHT };
    assert_eq!(events(&reads, &[Tick, Heartbeat, Tick, Read, Tick, Read]).len(), 1);
    let run = reads.replay(&[Tick, Heartbeat, Tick])?;
    assert_eq!((run[2].after.heartbeat(), run[2].after.now()), (1, 2));
    Ok(())
}

#[test]
fn searches_are_pinned() -> Result<()> {
    Ok(explored::searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}
