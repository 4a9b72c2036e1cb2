//! 判定と、動かし直した記録の比べ方と、図に描くこと。
//! 図の全体は、labs のスナップショットが固定する。
//!
//! 在庫は 100 個から始まり、A は 3 個、B は 5 個を引く。
//! A だけが引けば 97 個、B だけなら 95 個、両方なら 92 個が残る。

use chart::{Bar, Impact, LaneKind, Stop, Timeline, TimelineStep};
use history::WriteResult::{self, Accepted, Disconnected, Rejected};
use history::{
    Event, Fault, Fence, LockState, Observation, Operation, Outcome, Topology, normalized,
};
use model_types::Client::{self, A, B};
use model_types::Nodes;

/// `event` のあとに、在庫が `stock` と見えた操作。
fn operation(event: Event, stock: i64) -> Operation {
    Operation {
        called: 0,
        completed: 0,
        event,
        observed: Observation { stock, ..Observation::default() },
    }
}

/// `client` の、トークンのない取得。在庫は、まだ減っていない。
fn acquired(client: Client) -> Operation {
    operation(Event::Acquired { client, token: None, votes: vec![] }, 100)
}

/// `client` の書き込み。書こうとした数も、そのあとに見えた在庫も、`stock` である。
fn wrote(client: Client, result: WriteResult, stock: i64) -> Operation {
    operation(Event::Wrote { client, left: stock, result }, stock)
}

#[test]
fn every_outcome_is_told_from_the_writes_and_the_last_stock() {
    use Outcome::*;
    for (operations, outcome) in [
        (vec![wrote(B, Accepted, 95), wrote(A, Accepted, 97)], Lost),
        (vec![wrote(A, Accepted, 97), wrote(B, Accepted, 95)], Lost),
        (vec![], Stuck),
        (vec![wrote(A, Accepted, 97)], Stuck),
        (vec![wrote(B, Accepted, 95), wrote(A, Rejected, 95)], Refused),
        (vec![wrote(B, Accepted, 95), wrote(A, Disconnected, 95)], Refused),
        (vec![wrote(A, Accepted, 97), wrote(B, Accepted, 92)], Waited),
    ] {
        assert_eq!(Outcome::of(&operations), outcome, "{operations:?}");
    }
}

#[test]
fn a_sentence_tells_each_outcome_apart() {
    use Outcome::*;
    let mut sentences = [Lost, Stuck, Refused, Waited].map(Outcome::sentence);
    sentences.sort_unstable();
    // 並べ替えたあとで、どの文も次の文より小さければ、同じ文はない。
    assert!(sentences.is_sorted_by(|one, next| one < next), "{sentences:?}");
}

/// 比べるために正規化した記録。`software` が起動し、`tokens` を順に配る。
///
/// 2 回目の取得は時刻 `at` に終わり、そのとき在庫の行は、最大のトークンとして `max` を覚えている。
fn recording(software: &str, at: u64, tokens: [i64; 2], max: i64) -> Vec<(Event, Observation)> {
    let with_token =
        |token| operation(Event::Acquired { client: A, token: Some(token), votes: vec![] }, 100);
    let mut operations = vec![operation(Event::Ready(software.to_owned()), 100)];
    operations.extend(tokens.map(with_token));
    // 起動、1 回目の取得、2 回目の取得の順に並んでいる。
    operations[2].completed = at;
    operations[2].observed.fence = Some(Fence::Token(max));
    normalized(&operations)
}

#[test]
fn times_versions_and_the_size_of_tokens_may_differ() {
    assert_eq!(recording("etcd 3.4", 1, [1, 2], 2), recording("etcd 3.6", 9, [5, 70], 70));
}

#[test]
fn the_order_of_tokens_and_the_fence_may_not_differ() {
    let usual = recording("", 0, [1, 2], 1);
    // 順に、トークンの逆転、トークンの重複、別のトークンを覚えた行、配られていない値を覚えた行。
    for (tokens, max) in [([2, 1], 1), ([1, 1], 1), ([1, 2], 2), ([1, 2], 3)] {
        assert_ne!(recording("", 0, tokens, max), usual, "{tokens:?} {max}");
    }
    // 配られていない値は、どのトークンとも取り違えない。
    assert_ne!(recording("", 0, [1, 2], 2), recording("", 0, [1, 2], 3));
}

/// `operations` を、ノードごとのレーンに描いた図。
fn timeline(operations: &[Operation]) -> Timeline {
    Topology::Nodes.timeline("履歴", operations)
}

/// ロックが 2 人に渡っただけなら害だが、資源が古い書き込みを拒否すれば、結末は保護になる。
#[test]
fn a_rejection_contains_the_harm_of_two_valid_holders() {
    let mut operations = vec![acquired(A), acquired(B), wrote(B, Accepted, 95)];
    assert_eq!(timeline(&operations).impact(), Some(Impact::Harm));

    operations.push(wrote(A, Rejected, 95));
    assert_eq!(timeline(&operations).impact(), Some(Impact::Protection));

    // 最後の書き込みを、受理されたものに差し替える。
    operations[3] = wrote(A, Accepted, 97);
    assert_eq!(timeline(&operations).impact(), Some(Impact::Harm));
}

#[test]
fn the_outcome_mentions_two_holders_whether_or_not_an_update_was_lost() {
    let outcome = |last| {
        let operations = [acquired(A), acquired(B), wrote(B, Accepted, 95), last];
        timeline(&operations).outcome
    };
    assert_eq!(
        outcome(wrote(A, Rejected, 95)),
        "持ち主は 2 人になったが、A の書き込みは通らず、B の更新が残った"
    );
    assert_eq!(outcome(wrote(A, Accepted, 97)), "持ち主が 2 人になり、B の更新が消えた");
}

#[test]
fn a_lost_update_is_blamed_only_on_what_the_record_shows() {
    let outcome = |tokens: [i64; 2], fence: Option<Fence>| {
        let grant = |client, token| Event::Acquired { client, token: Some(token), votes: vec![] };
        let events = [grant(A, tokens[0]), Event::Expired, grant(B, tokens[1])];
        let mut operations = Vec::from(events.map(|it| operation(it, 100)));
        operations.extend([wrote(B, Accepted, 95), wrote(A, Accepted, 97)]);
        operations[4].observed.fence = fence;
        timeline(&operations).outcome
    };
    let same = "トークンがどちらも 1 で新旧を見分けられず、B の更新が消えた";
    assert_eq!(outcome([1, 1], Some(Fence::Token(1))), same);
    // 行がトークンを比べないなら、同じトークンのせいではない。
    assert_eq!(
        outcome([1, 1], None),
        "在庫がトークンを確かめず、ロックを失った A も書けて、B の更新が消えた"
    );
    let unlocked = [wrote(B, Accepted, 95), wrote(A, Accepted, 97)];
    assert_eq!(timeline(&unlocked).outcome, "受理された更新が、上書きされて消えた");
}

/// 図に描かれる、害と保護の言葉。
fn effects(operations: &[Operation]) -> Vec<String> {
    let steps = timeline(operations).steps.into_iter();
    steps.flat_map(|step| step.effects).map(|effect| effect.label).collect()
}

#[test]
fn a_holder_that_has_released_or_expired_is_not_a_second_valid_holder() {
    assert_eq!(effects(&[acquired(A), acquired(B)]), ["有効な持ち主が 2 人"]);
    for end in [Event::Released(A), Event::Expired] {
        assert_eq!(effects(&[acquired(A), operation(end, 100), acquired(B)]), [""; 0]);
    }
}

#[test]
fn a_write_loses_an_update_only_if_it_was_not_taken_from_the_current_stock() {
    let writes = |left| [wrote(A, Accepted, 97), wrote(B, Accepted, left)];
    // B が、A の残した 97 個から引けば 92 個に、古い 100 個から引けば 95 個になる。
    assert_eq!(effects(&writes(92)), [""; 0]);
    assert_eq!(effects(&writes(95)), ["更新の消失"]);
}

/// `event` のあとに、ノードが `lock_states`、行が `fence` と見えた手。
fn drawn(event: Event, lock_states: &[LockState], fence: Option<Fence>) -> TimelineStep {
    let observed = Observation { lock_states: lock_states.to_vec(), stock: 100, fence };
    timeline(&[Operation { observed, ..operation(event, 100) }]).steps.remove(0)
}

#[test]
fn the_expiry_on_several_nodes_is_marked_once_on_the_client_that_waited() {
    let marks = drawn(Event::Expired, &[LockState::Free; 5], None).marks;
    assert_eq!(marks.iter().map(|mark| &mark.lane).collect::<Vec<_>>(), ["B"]);
}

#[test]
fn the_expiry_on_a_single_node_is_told_of_the_lock() {
    assert_eq!(
        drawn(Event::Expired, &[LockState::Free], None).words,
        "待つうちに、ロックが空いた。"
    );
}

#[test]
fn only_a_node_that_does_not_answer_is_drawn_dead() {
    // レーン N1、N2 は、ノードの並びの順に対応する。
    let step = drawn(Event::Read(A, 100), &[LockState::Free, LockState::Down], None);
    assert_eq!(["N1", "N2"].map(|node| step.changes[node].stop), [None, Some(Stop::Dead)]);
}

#[test]
fn the_row_shows_its_stock_and_what_it_compares_writes_with() {
    for (fence, note) in
        [(None, ""), (Some(Fence::Token(2)), "最大 2"), (Some(Fence::Version(3)), "バージョン 3")]
    {
        let row = &drawn(Event::Read(A, 100), &[], fence).changes[model_types::RESOURCE];
        assert_eq!([&row.label, &row.note], ["100", note]);
    }
}

#[test]
fn the_lanes_of_a_pool_are_its_connections() {
    let observed = Observation { lock_states: vec![LockState::Free; 2], stock: 100, fence: None };
    let lanes = Topology::Pool.timeline("履歴", &[Operation { observed, ..acquired(A) }]).lanes;
    let names: Vec<_> =
        lanes.iter().filter(|it| it.kind == LaneKind::Service).map(|it| &it.name).collect();
    assert_eq!(names, ["接続1", "接続2"]);
}

/// A が、`nodes` 台のすべてで取得に成功し、初めの `held` 台にキーが残っている手。
fn granted(nodes: usize, held: usize) -> TimelineStep {
    let lock_states: Vec<_> = (0..nodes).map(|node| LockState::of(node < held)).collect();
    let event = Event::Acquired { client: A, token: None, votes: vec![Some(true); nodes] };
    drawn(event, &lock_states, None)
}

#[test]
fn votes_are_drawn_only_for_three_nodes_or_more() {
    assert_eq!([1, 2, 3].map(|nodes| granted(nodes, nodes).arrows.len()), [0, 0, 3]);
}

#[test]
fn a_believer_holds_the_lock_only_while_enough_nodes_keep_its_key() {
    // 5 台の過半数は、3 台である。
    let bars = [2, 3].map(|held| granted(5, held).changes["A"].bar);
    assert_eq!(bars, [Some(Bar::Hollow), Some(Bar::Solid)]);
}

#[test]
fn an_accepted_write_that_others_cannot_see_yet_is_drawn_as_uncommitted() {
    // 別の接続から見える在庫は、100 個である。
    let label = |left| {
        let event = Event::Wrote { client: A, left, result: Accepted };
        drawn(event, &[], None).arrows.remove(0).label
    };
    assert_eq!([97, 100].map(label), ["未コミット", "受理"]);
}

#[test]
fn a_fault_is_marked_on_the_node_it_struck() {
    // ノードの添字は 0 から、レーンの名前は 1 から数える。
    let step = drawn(Event::Fault(Fault::Restart, Nodes::only(1)), &[LockState::Free; 3], None);
    let marks: Vec<_> = step.marks.iter().map(|mark| (&*mark.lane, &*mark.label)).collect();
    assert_eq!(marks, [("N2", "再起動")]);
}
