//! Raft の規則と、探索の記録。

mod group;

use anyhow::{Context as _, Result};
use consensus::Command::{Grant, Noop, Release};
use consensus::cluster::{Action, Cluster, Delivery};
use consensus::{Body, Message, Rule, Rules, explored};
use group::Group;
use model_check::Narrate as _;
use model_types::Client::{A, B};
use model_types::{Holder, Nodes, Time, Token};

// ノードの番号。N1 が、最初のリーダーである。
const N1: usize = 0;
const N2: usize = 1;
const N3: usize = 2;

/// リース期間。
const LEASE: Time = 10;

/// 規則をすべて守る 3 ノード。
fn three_nodes() -> Rules {
    Rules::new(3, LEASE)
}

/// リクエストが、`node` だけに届く。
fn to(node: usize) -> Nodes {
    Nodes::only(node)
}

/// `holds` は、すべての規則があれば成り立ち、`rule` を省くと成り立たない。
///
/// クラスターは 3 ノードである。`holds` は、送信できなければ `None` を返す。
#[track_caller]
fn needs(rule: Rule, holds: fn(&mut Group) -> Option<bool>) {
    let rules = three_nodes();
    assert!(
        holds(&mut Group::new(rules)) == Some(true),
        "{rule:?} で防ぐはずのことが起きた。{}",
        accident(rule)
    );
    assert_eq!(holds(&mut Group::new(rules.without(rule))), Some(false), "{rule:?} は要らない");
}

/// `rule` がないと起きる事故の手順を、いまのコードで実行した時系列。
fn accident(rule: Rule) -> String {
    let cluster = explored::without(rule);
    let play = || -> anyhow::Result<String> {
        let actions = explored::raft_record(cluster)?.counterexample(&cluster)?;
        let [Cluster { rules, .. }, _] = explored::ranges();
        let current = Cluster { rules, ..cluster };
        Ok(format!("いまのコードは、次のように動く。\n{}", current.draw("", &actions)?.text()))
    };
    play().unwrap_or_default()
}

#[test]
fn nobody_leads_without_a_majority() {
    needs(Rule::MajorityVotes, |group| {
        let wins = group.elect(N3, Nodes::NONE);
        Some(!wins && !group.nodes[N3].is_leader())
    });
}

#[test]
fn a_node_votes_once_in_a_term() {
    needs(Rule::OneVote, |group| {
        // N2 と N3 が同じタームで立候補し、どちらも N1 に票を求める。
        assert!(group.elect(N2, to(N1)));
        Some(!group.elect(N3, to(N1)))
    });
}

#[test]
fn a_candidate_with_an_older_log_gets_no_vote() {
    needs(Rule::UpToDate, |group| {
        // N2 にだけ届いたエントリを、N3 は持っていない。
        assert!(group.commit(N1, Noop, to(N2)));
        Some(!group.elect(N3, to(N2)))
    });
}

#[test]
fn a_longer_log_of_an_older_term_gets_no_vote() {
    let mut group = Group::new(three_nodes());
    // 孤立した N1 がログを伸ばす間に、N3 が当選して、B の取得をコミットする。
    for command in [Noop, Grant(A)] {
        group.commit(N1, command, Nodes::NONE);
    }
    group.elect(N3, to(N2));
    assert!(group.commit(N3, Grant(B), to(N2)), "過半数に届いた B の取得が、コミットされない");
    // N1 は、1 回目の立候補で N3 のタームに並び、2 回目で追い越す。
    group.elect(N1, Nodes::NONE);
    assert!(
        !group.elect(N1, to(N2)),
        "ログが長いだけの N1 が当選した。コミット済みの B の取得は、N1 のログにないので上書きされる"
    );
}

#[test]
fn a_shorter_log_of_the_same_term_gets_no_vote() {
    let mut group = Group::new(three_nodes());
    group.commit(N1, Noop, to(N3));
    group.commit(N1, Grant(A), to(N2));
    assert!(!group.elect(N3, to(N2)), "コミット済みの A の取得を持たない N3 が、当選した");
}

#[test]
fn a_vote_is_given_again_when_its_reply_was_lost() -> Result<()> {
    let mut group = Group::new(three_nodes());
    group.elect(N3, Nodes::NONE);
    let request = group.nodes[N3].request(N2, 0).context("N3 が票を求めない")?;
    group.nodes[N2].receive(&group.rules, &request);
    assert!(group.round(N3, to(N2)), "応答が 1 回消えただけで、N3 は N2 の票をもらえなくなった");
    Ok(())
}

#[test]
fn a_new_term_brings_a_new_vote() {
    let mut group = Group::new(three_nodes());
    group.elect(N3, to(N2));
    assert!(group.elect(N2, to(N3)), "N3 が前のタームの票に縛られ、次のリーダーが決まらない");
}

#[test]
fn a_later_grant_gets_a_larger_token() -> Result<()> {
    let mut group = Group::new(three_nodes());
    group.commit(N1, Grant(A), to(N2));
    let first = group.nodes[N1].log().holder().context("A が持ち主にならない")?;
    group.commit(N1, Release(first), to(N2));
    assert_eq!(group.nodes[N1].log().holder(), None, "A が解放しても、ロックが空かない");
    group.commit(N1, Grant(B), to(N2));
    let second = group.nodes[N1].log().holder().context("B が持ち主にならない")?;
    let [a, b] = [first.token, second.token];
    assert!(a < b, "A のトークンが {a}、あとの B が {b} なので、ストアは古い A を拒否できない");
    Ok(())
}

#[test]
fn a_request_of_an_old_term_changes_no_log() {
    needs(Rule::RefuseOld, |group| {
        // N2 は新しいタームに進む。N1 は、それを知らずにエントリを送る。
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
        // 2 回目の立候補のあとで、1 回目の票が届く。
        nodes[N3].receive(rules, &vote);
        Some(!nodes[N3].is_leader())
    });
}

#[test]
fn an_append_that_leaves_a_gap_is_refused() {
    needs(Rule::MatchPrevious, |Group { rules, nodes }| {
        nodes[N1].propose(rules, Noop);
        nodes[N1].propose(rules, Noop);
        // 1 つ目のエントリを飛ばして、インデックス 1 の続きだけを送る。
        let second = nodes[N1].request(N2, 1)?;
        nodes[N2].receive(rules, &second);
        Some(nodes[N2].log().entries.is_empty())
    });
}

#[test]
fn a_late_append_removes_nothing() -> Result<()> {
    let mut group = Group::new(three_nodes());
    group.commit(N1, Noop, to(N2));
    // エントリが 1 つのときのリクエストを、2 つ目を複製したあとで届ける。
    let late = group.nodes[N1].request(N2, 0).context("送れない")?;
    group.commit(N1, Noop, to(N2));
    group.nodes[N2].receive(&group.rules, &late);
    assert_eq!(group.nodes[N2].log(), group.nodes[N1].log());
    Ok(())
}

#[test]
fn nothing_commits_without_a_majority() {
    needs(Rule::MajorityCopies, |group| Some(!group.commit(N1, Grant(A), Nodes::NONE)));
}

#[test]
fn an_older_entry_commits_only_with_a_new_one() {
    needs(Rule::OwnTerm, |group| {
        group.commit(N1, Grant(A), Nodes::NONE);
        // 当選し直して、前のタームのエントリを過半数に届ける。それだけではコミットされない。
        assert!(group.elect(N1, to(N2)));
        assert!(group.round(N1, to(N2)));
        let waits = group.nodes[N1].committed(&group.rules) == 0;
        // 今のタームのエントリが過半数に届けば、一緒にコミットされる。
        assert!(group.commit(N1, Noop, to(N2)));
        Some(waits)
    });
}

/// 手の列を再生するための、3 ノードのモデル。
fn cluster() -> Cluster {
    Cluster { rules: three_nodes(), terms: 4, entries: 4, delays: false }
}

#[test]
fn a_committed_noop_keeps_the_rival_of_figure_8_from_winning() -> Result<()> {
    let send = |from, to, after| Action::Send(from, to, after, Delivery::Answered);
    let careless = explored::without(Rule::OwnTerm);
    let mut actions = explored::raft_record(careless)?.counterexample(&careless)?;
    // 手 8 で、前のタームのエントリが過半数に届く。
    actions.truncate(8);
    // 手 9 で N1 が Noop を追加し、手 10 と手 11 で、インデックス 1 の続きとして送る。
    actions.extend([Action::Note(N1, Noop), send(N1, N2, 1), send(N1, N3, 1)]);
    // そのあとで、N3 が票を求める。
    actions.extend([Action::Campaign(N3), send(N3, N1, 0), send(N3, N2, 0)]);
    let run = cluster().replay(&actions)?;

    // Noop が過半数に届いた手 10 で、2 つのエントリが一緒にコミットされる。手は 1 から数える。
    let committed = |step: usize| run[step - 1].after.nodes()[N1].committed(&cluster().rules);
    assert_eq!([committed(8), committed(10)], [0, 2]);
    // N3 は、タームを 4 に進めても当選できない。
    let rival = run.last().context("手がない")?.after.nodes()[N3];
    assert_eq!((rival.term(), rival.is_leader()), (4, false));
    Ok(())
}

#[test]
fn a_vote_survives_a_restart() {
    needs(Rule::DurableVote, |group| {
        // N2 に投票してから再起動した N1 に、同じタームの N3 が票を求める。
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
        group.nodes[N1].tick(LEASE - 1);
        assert!(group.elect(N2, to(N3)));
        // N1 から見た残りは 1 だが、N2 はリース期間を最初から数え直す。
        Some(group.nodes[N2].remaining() == LEASE)
    });
}

#[test]
fn the_next_grant_waits_for_the_expiry_or_the_holders_own_release() {
    let mut group = Group::new(three_nodes());
    // 最初の取得のトークンは 1 である。
    let [mine, other] = [1, 2].map(|token| Holder { client: A, token: Token(token) });
    group.commit(N1, Grant(A), to(N2));

    // リースの残りが 1 でもあれば、B の取得も、トークンの違う解放も通らない。
    group.nodes[N1].tick(LEASE - 1);
    assert!(!group.commit(N1, Grant(B), to(N2)));
    assert!(!group.commit(N1, Release(other), to(N2)));

    // 持ち主が解放すれば、失効を待たずに取得できる。
    let mut released = group.clone();
    assert!(released.commit(N1, Release(mine), to(N2)));
    assert!(released.commit(N1, Grant(B), to(N2)));

    // 解放がなくても、失効すれば取得できる。
    group.nodes[N1].tick(1);
    assert!(group.commit(N1, Grant(B), to(N2)));
}

#[test]
fn neither_a_stranger_nor_the_leader_itself_makes_a_second_copy() {
    let mut group = Group::new(three_nodes());
    // 自分に送っても、2 台目には数えない。
    assert!(!group.commit(N1, Noop, to(N1)));
    // 3 番のノードは、このクラスターにいない。
    let stored = Message { from: 3, to: N1, term: 1, body: Body::Stored(1) };
    group.nodes[N1].receive(&group.rules, &stored);
    assert_eq!(group.nodes[N1].committed(&group.rules), 0);
}

#[test]
fn a_leader_of_five_is_confirmed_by_two_others() {
    let mut group = Group::new(Rules::new(5, LEASE));
    // 5 ノードの過半数は 3 台なので、リーダーのほかに 2 台が要る。コミットも同じである。
    assert!(!group.round(N1, to(N2)));
    assert!(group.round(N1, Nodes::of([N2, N3])));
    assert!(!group.commit(N1, Noop, to(N2)));
    assert!(group.commit(N1, Noop, Nodes::of([N2, N3])));
}

#[test]
fn an_entry_counts_as_proposed_before_it_is_copied() -> Result<()> {
    let run = cluster().replay(&[Action::Ask(A, N1, Grant(A)), Action::Note(N1, Noop)])?;
    assert_eq!([run[0].after.proposed(), run[1].after.proposed()], [1, 2]);
    Ok(())
}

#[test]
fn a_run_without_a_grant_does_not_claim_that_one_survived() -> Result<()> {
    let timeline = cluster().draw("", &[Action::Campaign(N3)])?;
    assert_eq!(timeline.outcome, "誰も取得しなかった");
    Ok(())
}

#[test]
fn a_run_that_leaves_a_client_waiting_does_not_end_as_safe() -> Result<()> {
    let commit = Action::Send(N1, N2, 0, Delivery::Answered);
    let actions = [Action::Ask(A, N1, Grant(A)), commit, Action::Ask(B, N1, Grant(B))];
    assert_eq!(cluster().draw("", &actions)?.outcome, "B は取得できないまま終わった");
    Ok(())
}

#[test]
fn small_searches_are_pinned() -> Result<()> {
    Ok(explored::searches().pin(env!("CARGO_MANIFEST_DIR"))?)
}

#[test]
#[ignore = "大きい探索をすべてやり直す"]
fn weekly_large_searches_are_pinned() -> Result<()> {
    Ok(explored::searches().pin_afresh(env!("CARGO_MANIFEST_DIR"))?)
}
