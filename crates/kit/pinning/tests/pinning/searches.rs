//! 大きい探索の記録を、どんなときに信じ、どんなときにやり直すか。

use chart::{Lane, LaneKind, Pen, Timeline};
use model_check::{Milestone, Model, Monitor, Narrate, NotEnabled, StopReason, Violations};
use pinning::SearchError::{Ambiguous, Changed, CutShort, Duplicate, TooLarge, Undrawable};
use pinning::{
    Figure, NoCounterexample as _, RerunPolicy, SMALL_SEARCH, Search, SearchError, SearchRecords,
    Searches,
};

/// 0 から始め、桁を 1 つずつ足して `limit` 未満の数を作る。状態は `limit` 個ある。
#[derive(Clone, Copy)]
struct Digits {
    /// 作る数の上限。この数そのものは作らない
    limit: usize,
    /// 行かない数。規則の変更の代わりに使う
    skipped: Option<usize>,
    /// 図で印をつけるレーン。A でなければ、図にできない
    lane: &'static str,
    /// どの手にも、同じ名前をつけるか
    has_one_key: bool,
}

/// 数の基数。[`SMALL`] の最大の数 19 は、3 桁なので 3 手でできる。
const BASE: usize = 4;
/// いつもやり直す、小さいモデル。
const SMALL: Digits = Digits { limit: 20, skipped: None, lane: "A", has_one_key: false };
/// 状態の数が [`SMALL_SEARCH`] を少しだけ超える、大きいモデル。
const LARGE: Digits = Digits { limit: SMALL_SEARCH + 10, ..SMALL };

impl Model for Digits {
    type State = usize;
    type Action = usize;
    type Event = usize;

    fn start(&self) -> usize {
        0
    }

    fn actions(&self, number: &usize, out: &mut Vec<usize>) {
        let is_allowed = |next| next < self.limit && Some(next) != self.skipped;
        out.extend((0..BASE).filter(|digit| is_allowed(*number * BASE + digit)));
    }

    fn step(&self, number: &mut usize, digit: usize, events: &mut Vec<usize>) -> bool {
        *number = *number * BASE + digit;
        events.push(*number);
        true
    }

    fn progress(&self, _: &usize, _: usize, number: &usize, _: &[usize]) -> Vec<Milestone> {
        vec![("1 を作れない", *number == 1), ("18 を作れない", *number == 18)]
    }
}

impl Narrate for Digits {
    fn key(&self, digit: usize) -> String {
        if self.has_one_key { "digit".to_owned() } else { digit.to_string() }
    }

    fn draw(&self, title: &str, digits: &[usize]) -> Result<Timeline, NotEnabled> {
        // 手の数だけ、`lane` に印を置く。時刻は調べないので、すべて 0 にする。
        let mut pen = Pen::new(title, vec![Lane::new("A", LaneKind::Actor)]);
        pen.end(0);
        for _ in self.replay(digits)? {
            pen.mark(self.lane, "足す", "桁を足した。");
            pen.end(0);
        }
        Ok(pen.finish())
    }
}

/// 性質 n: n 番目に挙げた数にならない。
struct Never(Vec<usize>);

impl Monitor<usize> for Never {
    type Memory = ();

    fn start(&self) {}

    fn observe(&self, (): &mut (), number: &usize, broken: &mut Violations) {
        if let Some(property) = self.0.iter().position(|never| never == number) {
            broken.add(property);
        }
    }
}

/// `model` が `never` のどれかの数になる手の列を探す。
fn search(model: Digits, never: &[usize]) -> Search<Digits, Never> {
    Search::new(name(), model, Never(never.to_vec()))
}

/// [`search`] に、範囲だけを [`SMALL`] まで狭めたモデルを添える。
fn large_search(model: Digits, never: &[usize]) -> Search<Digits, Never> {
    let smaller = Digits { limit: SMALL.limit, ..model };
    search(model, never).large([smaller])
}

/// `search` だけを登録して、記録 `known` を更新した結果。
fn refresh(
    search: Search<Digits, Never>,
    known: &SearchRecords,
    rerun: RerunPolicy,
) -> Result<SearchRecords, SearchError> {
    let mut all = Searches::default();
    all.add(search);
    all.refresh(known, rerun)
}

/// 記録のないところから探索する。
fn record_afresh(search: Search<Digits, Never>) -> Result<SearchRecords, SearchError> {
    refresh(search, &SearchRecords::default(), RerunPolicy::Stale)
}

/// どの探索にもつける名前。
fn name() -> String {
    "数".to_owned()
}

#[test]
fn a_large_search_that_holds_needs_a_smaller_model_that_is_small() {
    // 狭めたモデルを添えない場合と、空の一覧を添えた場合。
    assert_eq!(record_afresh(search(LARGE, &[])), Err(TooLarge(name())));
    assert_eq!(record_afresh(search(LARGE, &[]).large([])), Err(TooLarge(name())));
    // 添えたモデルも大きい場合。
    assert_eq!(record_afresh(search(LARGE, &[]).large([LARGE])), Err(TooLarge(name())));
}

#[test]
fn a_large_record_is_stale_when_its_smaller_search_or_its_options_change() {
    let known = record_afresh(large_search(LARGE, &[])).unwrap();
    assert_eq!(
        refresh(large_search(LARGE, &[]), &known, RerunPolicy::SmallOnly).as_ref(),
        Ok(&known)
    );

    // 規則か性質を変える。19 は、狭めたモデルにも現れる数である。
    let changes =
        [large_search(Digits { skipped: Some(19), ..LARGE }, &[]), large_search(LARGE, &[19])];
    for changed in changes {
        assert_eq!(refresh(changed, &known, RerunPolicy::SmallOnly), Err(Changed(name())));
    }

    // やり直しを許せば、新しい結果を記録する。
    let refreshed = refresh(large_search(LARGE, &[19]), &known, RerunPolicy::Stale).unwrap();
    assert_eq!(refreshed.get("数").unwrap().counterexamples[&0].len(), 3);
}

#[test]
fn a_large_search_that_became_small_is_recorded_anew() {
    let known = record_afresh(large_search(LARGE, &[])).unwrap();
    // 小さくなった探索は、前の記録がないときと同じ結果になる。
    assert_eq!(
        refresh(search(SMALL, &[]), &known, RerunPolicy::Stale),
        record_afresh(search(SMALL, &[]))
    );
    // 大きいまま、狭めたモデルを外しただけなら、記録し直せない。
    assert_eq!(refresh(search(LARGE, &[]), &known, RerunPolicy::Stale), Err(TooLarge(name())));
}

#[test]
fn a_change_beyond_the_smaller_model_is_found_only_by_rerunning_all() {
    let known = record_afresh(large_search(LARGE, &[])).unwrap();
    // 最大の数は狭めたモデルに現れないので、それを除いても、記録は古いと分からない。
    let changed = || large_search(Digits { skipped: Some(LARGE.limit - 1), ..LARGE }, &[]);
    assert_eq!(refresh(changed(), &known, RerunPolicy::Stale).as_ref(), Ok(&known));

    // すべてやり直すと、除いた 1 つの分だけ状態が減る。
    let all = refresh(changed(), &known, RerunPolicy::All).unwrap();
    assert_eq!(all.get("数").unwrap().states, LARGE.limit - 1);
}

#[test]
fn a_large_counterexample_must_still_be_enabled_and_break_at_its_last_step() {
    // 最大の数は狭めたモデルに現れないので、変化は、記録した反例を再生しなければ分からない。
    let last = LARGE.limit - 1;
    let known = record_afresh(large_search(LARGE, &[last])).unwrap();
    let again =
        |model, never| refresh(large_search(model, &[never]), &known, RerunPolicy::SmallOnly);

    // 何も変えなければ、記録を信じる。
    assert_eq!(again(LARGE, last).as_ref(), Ok(&known));
    // 反例の最後の手を、選べなくなった。
    assert_eq!(again(Digits { skipped: Some(last), ..LARGE }, last), Err(Changed(name())));
    // 反例が、性質を破らなくなった。
    assert_eq!(again(LARGE, last - 1), Err(Changed(name())));
    // 反例が、最後の手の 1 つ前で性質を破るようになった。
    assert_eq!(again(LARGE, last / BASE), Err(Changed(name())));
}

#[test]
fn an_unrecorded_large_search_is_not_run_by_the_ordinary_test() {
    let found =
        refresh(large_search(LARGE, &[]), &SearchRecords::default(), RerunPolicy::SmallOnly);
    assert!(matches!(found, Err(CutShort(_))), "{found:?}");
}

#[test]
fn a_search_without_a_record_runs_now_and_stops_at_the_first_counterexample() {
    // 性質 0(1 にならない)は 1 手で、性質 1(19 にならない)は 3 手で破れる。
    let record = search(SMALL, &[1, 19]).result(&SearchRecords::default()).unwrap();
    assert_eq!(Vec::from_iter(record.counterexamples.into_keys()), [0]);
}

#[test]
fn a_search_without_a_counterexample_is_safe_only_if_the_work_gets_done() {
    let record = |model| search(model, &[]).result(&SearchRecords::default()).unwrap();
    assert_eq!(record(SMALL).cell("守る"), "✓ 守る");

    let stalled = record(Digits { skipped: Some(18), ..SMALL });
    assert_eq!(stalled.cell("守る"), "✗ 18 を作れない");
    let text = Figure::unbroken("図", &stalled).text().unwrap();
    assert_eq!(text, "結末: ✗ 19 状態に反例はないが、18 を作れない\n");
    // 上限が 0 なら、打てる手が 1 つもない。
    assert_eq!(record(Digits { limit: 0, ..SMALL }).cell("守る"), "✗ 何も進まない");
}

#[test]
fn a_report_that_was_cut_short_is_not_safe() {
    let report = model_check::check(&LARGE, &Never(Vec::new()), 100, |_| false);
    assert_eq!(report.cell("守る"), "✗ 調べ終えていない");
}

#[test]
fn a_record_is_not_used_once_its_runs_end_otherwise() {
    let known = record_afresh(search(SMALL, &[])).unwrap();
    let stalled = search(Digits { skipped: Some(18), ..SMALL }, &[]).result(&known).unwrap();
    assert_eq!(stalled.cell("守る"), "✗ 18 を作れない");

    let known = record_afresh(search(SMALL, &[19])).unwrap();
    let mended = search(Digits { skipped: Some(19), ..SMALL }, &[19]).result(&known).unwrap();
    assert!(!mended.is_broken());
}

#[test]
fn a_record_without_a_witness_is_not_used() {
    let known = pinning::read("", r#"[{"name":"数","states":1,"counterexamples":{}}]"#).unwrap();
    assert_eq!(search(SMALL, &[]).result(&known).unwrap().states, SMALL.limit);
}

#[test]
fn a_search_stops_at_the_bound() {
    let endless = Digits { limit: usize::MAX, skipped: Some(18), ..SMALL };
    let error = search(endless, &[]).result(&SearchRecords::default()).unwrap_err();
    assert_eq!(
        error.to_string(),
        "探索「数」は 40,000 状態で打ち切ったので、安全の証明にはならない。\
         調べ終えたのは、7 手までの順序である。その範囲では、「18 を作れない」ままである。\n\
         続きは、次のコマンドで調べる。数分と数 GB かかることがある。\n  \
         LONG_SEARCH=1 cargo test -p pinning searches::a_search_stops_at_the_bound"
    );
    let graph = model_check::graph(&endless, 100);
    assert_eq!((graph.end, graph.states.len()), (StopReason::StateLimit, 100));
}

#[test]
fn a_counterexample_with_ambiguous_keys_is_not_recorded() {
    assert_eq!(
        record_afresh(search(Digits { has_one_key: true, ..SMALL }, &[1])),
        Err(Ambiguous(name()))
    );
}

#[test]
fn a_counterexample_that_cannot_be_drawn_is_not_recorded() {
    // 図には、B というレーンがない。
    assert!(matches!(
        record_afresh(search(Digits { lane: "B", ..SMALL }, &[1])),
        Err(Undrawable(..))
    ));
}

#[test]
fn two_searches_cannot_share_a_name() {
    let mut twice = Searches::default();
    twice.add(search(SMALL, &[]));
    twice.add(search(SMALL, &[]));
    assert_eq!(twice.refresh(&SearchRecords::default(), RerunPolicy::All), Err(Duplicate(name())));
}
