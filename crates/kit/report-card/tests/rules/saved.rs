//! 保存した履歴と成績表を読む。どんなファイルでもパニックしない。

use report_card::{Card, DISCLAIMER, History, ReadError, Run};

use crate::card::assorted;
use crate::written::{history, run};

fn saved(runs: Vec<Run>) -> String {
    serde_json::to_string(&history(runs)).unwrap()
}

/// `json` の数を 1 つだけ `number` に替えたもの、すべて。
fn with_each_number(json: &str, number: &str) -> Vec<String> {
    let is_digit = |it: char| it.is_ascii_digit();
    let starts = json.match_indices(':').map(|(at, _)| at + 1);
    let halves = starts.map(|at| json.split_at(at)).filter(|(_, rest)| rest.starts_with(is_digit));
    halves.map(|(head, rest)| [head, number, rest.trim_start_matches(is_digit)].concat()).collect()
}

fn show(card: &Card) {
    assert!(card.text().contains(DISCLAIMER));
    for timeline in card.results.iter().filter_map(|it| it.timeline()) {
        timeline.check().unwrap();
        assert!(timeline.vertical().contains("</svg>"));
    }
}

#[test]
fn what_is_saved_is_read_back() {
    let history = history(assorted());
    assert_eq!(History::from_json(&saved(assorted())).unwrap(), history);
    let card = Card::of(&history);
    assert_eq!(Card::from_json(&serde_json::to_string(&card).unwrap()).unwrap(), card);
}

#[test]
fn a_history_cut_off_anywhere_is_called_truncated() {
    let json =
        saved(vec![run("basic lease lost: A acquire 0-10 yes #1; A cut 20-30; A read 40-50")]);
    for (length, _) in json.char_indices() {
        let read = History::from_json(&json[..length]);
        assert!(matches!(read, Err(ReadError::Truncated)), "{}: {read:?}", &json[..length]);
    }
}

#[test]
fn another_file_and_an_empty_history_are_refused() {
    assert!(matches!(History::from_json("\n[1]"), Err(ReadError::Malformed(2))));
    let empty = History { runs: Vec::new(), ..history(assorted()) };
    assert!(matches!(
        History::from_json(&serde_json::to_string(&empty).unwrap()),
        Err(ReadError::Empty)
    ));
}

#[test]
fn the_first_impossible_time_is_named() {
    let place = |run| match History::from_json(&saved(vec![run])) {
        Err(ReadError::OutOfOrder("crash", place)) => Some(place),
        other => other.map(|_| None).unwrap(),
    };
    let of = |events: &str| run(&format!("crash lease: A acquire 0-10 yes; {events}"));
    assert_eq!(place(of("A release 10-20 yes; B acquire 15-30 yes")), None);
    assert_eq!(place(of("A cancel 5-8 yes; A pause 6-7")), None);
    assert_eq!(place(of("A release 9-20 yes")), Some(2));
    assert_eq!(place(of("B acquire 30-20 yes")), Some(2));
    assert_eq!(place(of("B acquire 20-30 yes; end 29")), Some(2));
    assert_eq!(place(of("end 2592000001")), Some(1));
    let mut swapped = of("B lost 20; B lost 30");
    swapped.operations.swap(1, 2);
    assert_eq!(place(swapped), Some(3));
}

#[test]
fn no_number_in_a_file_causes_a_panic() {
    let mut accepted = 0;
    let waiting = run("basic lease: A acquire 0-9000 wait=10");
    for run in assorted().into_iter().chain([waiting]) {
        let card = serde_json::to_string(&Card::of(&history(vec![run.clone()]))).unwrap();
        let json = saved(vec![run]);
        for number in ["0", "2592000000000", "18446744073709551615"] {
            let histories = with_each_number(&json, number);
            let histories = histories.iter().filter_map(|it| History::from_json(it).ok());
            accepted += histories.map(|it| show(&Card::of(&it))).count();
        }
        let cards = with_each_number(&card, "18446744073709551615");
        cards.iter().filter_map(|it| Card::from_json(it).ok()).for_each(|it| drop(it.text()));
    }
    assert!(accepted >= 100, "{accepted} 個しか判定していない");
}
