//! 大きい探索の記録を、どんなときに信じ、どんなときにやり直すか。

use chart::{Kind, Lane, Pen, Timeline};
use golden::SearchError::{Ambiguous, Changed, Duplicate, TooLarge, Undrawable};
use golden::{Rerun, SMALL_SEARCH, Search, SearchError, SearchRecords, Searches};
use model_check::{Broken, Label, Model, Monitor, Narrate, NotEnabled};

/// 0 から始め、桁を 1 つずつ足して `limit` 未満の数を作る。状態は `limit` 個ある。
#[derive(Clone, Copy)]
struct Digits {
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
const SMALL: Digits = Digits { limit: 20, skipped: None, lane: "A", has_one_key: false };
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
}

impl Narrate for Digits {
    fn key(&self, digit: usize) -> String {
        if self.has_one_key { "digit".to_owned() } else { digit.to_string() }
    }

    fn label(&self, _: &usize, digit: usize) -> Label {
        Label::new("A", "足す").with_detail(digit)
    }

    fn draw(&self, title: &str, digits: &[usize]) -> Result<Timeline, NotEnabled> {
        let mut pen = Pen::new(title, vec![Lane::new("A", Kind::Actor)]);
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

    fn observe(&self, (): &mut (), number: &usize, broken: &mut Broken) {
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
fn large(model: Digits, never: &[usize]) -> Search<Digits, Never> {
    let smaller = Digits { limit: SMALL.limit, ..model };
    search(model, never).large([smaller])
}

fn refresh(
    search: Search<Digits, Never>,
    known: &SearchRecords,
    rerun: Rerun,
) -> Result<SearchRecords, SearchError> {
    let mut all = Searches::default();
    all.add(search);
    all.refresh(known, rerun)
}

/// 記録のないところから探索する。
fn first(search: Search<Digits, Never>) -> Result<SearchRecords, SearchError> {
    refresh(search, &SearchRecords::default(), Rerun::Stale)
}

/// どの探索にもつける名前。
fn name() -> String {
    "数".to_owned()
}

#[test]
fn a_large_search_that_holds_needs_a_smaller_model_that_is_small() {
    assert_eq!(first(search(LARGE, &[])), Err(TooLarge(name())));
    assert_eq!(first(search(LARGE, &[]).large([])), Err(TooLarge(name())));
    assert_eq!(first(search(LARGE, &[]).large([LARGE])), Err(TooLarge(name())));
}

#[test]
fn a_large_record_is_stale_when_its_smaller_search_or_its_options_change() {
    let known = first(large(LARGE, &[])).unwrap();
    assert_eq!(refresh(large(LARGE, &[]), &known, Rerun::SmallOnly).as_ref(), Ok(&known));
    let changes = [
        large(Digits { skipped: Some(19), ..LARGE }, &[]),
        large(LARGE, &[19]),
        large(LARGE, &[]).exhaustive(),
    ];
    for changed in changes {
        assert_eq!(refresh(changed, &known, Rerun::SmallOnly), Err(Changed(name())));
    }
    let refreshed = refresh(large(LARGE, &[19]), &known, Rerun::Stale).unwrap();
    assert_eq!(refreshed.get("数").unwrap().verdict(), "3 手で破れる");
}

#[test]
fn a_large_search_that_became_small_is_recorded_anew() {
    let known = first(large(LARGE, &[])).unwrap();
    assert_eq!(refresh(search(SMALL, &[]), &known, Rerun::Stale), first(search(SMALL, &[])));
    assert_eq!(refresh(search(LARGE, &[]), &known, Rerun::Stale), Err(TooLarge(name())));
}

#[test]
fn a_change_beyond_the_smaller_model_is_found_only_by_rerunning_all() {
    let known = first(large(LARGE, &[])).unwrap();
    let changed = || large(Digits { skipped: Some(LARGE.limit - 1), ..LARGE }, &[]);
    assert_eq!(refresh(changed(), &known, Rerun::Stale).as_ref(), Ok(&known));
    let all = refresh(changed(), &known, Rerun::All).unwrap();
    assert_eq!(all.get("数").unwrap().states, LARGE.limit - 1);
}

#[test]
fn a_large_counterexample_must_still_be_enabled_and_break_at_its_last_step() {
    let last = LARGE.limit - 1;
    let known = first(large(LARGE, &[last])).unwrap();
    let again = |model, never| refresh(large(model, &[never]), &known, Rerun::SmallOnly);
    assert_eq!(again(LARGE, last).as_ref(), Ok(&known));
    assert_eq!(again(Digits { skipped: Some(last), ..LARGE }, last), Err(Changed(name())));
    assert_eq!(again(LARGE, last - 1), Err(Changed(name())));
    assert_eq!(again(LARGE, last / BASE), Err(Changed(name())));
}

#[test]
fn an_unrecorded_large_search_is_not_run_by_the_ordinary_test() {
    let found = refresh(large(LARGE, &[]), &SearchRecords::default(), Rerun::SmallOnly);
    assert_eq!(found, Err(Changed(name())));
}

#[test]
fn a_search_stops_where_it_is_told_to() {
    let shortest = |search| {
        let record = first(search).unwrap().get("数").unwrap().clone();
        ([0, 1].map(|property| record.shortest(property)), record.depth)
    };
    let both = || search(SMALL, &[1, 19]);
    assert_eq!(shortest(both()), ([Some(1), None], None));
    assert_eq!(shortest(both().until([1])), ([None, Some(3)], None));
    assert_eq!(shortest(both().exhaustive()), ([Some(1), Some(3)], Some(3)));
}

#[test]
fn what_cannot_be_told_apart_or_drawn_is_not_recorded() {
    assert_eq!(first(search(Digits { has_one_key: true, ..SMALL }, &[1])), Err(Ambiguous(name())));
    assert!(matches!(first(search(Digits { lane: "B", ..SMALL }, &[1])), Err(Undrawable(..))));
}

#[test]
fn two_searches_cannot_share_a_name() {
    let mut twice = Searches::default();
    twice.add(search(SMALL, &[]));
    twice.add(search(SMALL, &[]));
    assert_eq!(twice.refresh(&SearchRecords::default(), Rerun::All), Err(Duplicate(name())));
}
