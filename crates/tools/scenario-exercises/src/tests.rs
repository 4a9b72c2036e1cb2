//! どの演習も、解答と別の正解を通し、問題のままの筋書きと、章のテストの筋書きを落とす。

use std::path::Path;

use crate::catalog::{EXERCISES, Exercise};
use crate::judge::Verdict;

/// `crates` の下のファイル。
fn read(path: &str) -> String {
    std::fs::read_to_string(Path::new("../..").join(path)).unwrap()
}

#[track_caller]
fn assert_fails(exercise: &Exercise, moves: &str, words: &str) {
    let verdict = exercise.judge(&moves.replace("; ", "\n"));
    let is_told =
        matches!(&verdict, Verdict::Failed(it) if it.contains(words) && it.contains("出来事"));
    assert!(is_told, "{}\n{moves}\n{verdict:?}", exercise.key);
}

#[test]
fn the_solution_and_another_answer_pass() {
    let others = [
        "order A 3; hold A WRITE; order B 5",
        "order A 3; hold A WRITE; hold A WRITE; order B 5; after B WRITE; land; land",
        "order B 5; hold B WRITE; pause B; order A 3; after A READ; land",
        "order A 3; hold A WRITE; hold A RELEASE; after A INSPECT; land; land; order C 1",
        "order A 3; after A INSPECT; pause A; restart lock; order B 5; after B INSPECT; resume A",
    ];
    for (exercise, other) in EXERCISES.iter().zip(others) {
        for answer in [exercise.solution, &other.replace("; ", "\r\n")] {
            let verdict = exercise.judge(answer);
            assert!(matches!(verdict, Verdict::Passed(_)), "{answer}\n{verdict:?}");
        }
    }
}

#[test]
fn the_starter_and_an_empty_file_fail() {
    for exercise in &EXERCISES {
        let starter = read(&format!("exercises/{:02}-{}/starter.txt", exercise.step, exercise.key));
        assert_fails(exercise, &starter, "まだ起きていない。");
        assert_fails(exercise, "", "まだ起きていない。");
    }
}

/// 章のテストの本体にある手を、筋書きのファイルの書き方にする。
fn moves_in(test: &str) -> String {
    let calls = test.lines().filter_map(|line| line.trim().strip_prefix("run."));
    let mut moves = calls.take_while(|it| *it != "finish();").collect::<Vec<_>>().join("\n");
    for (rust, text) in [
        ("Twin", "A'"),
        ("_000", ""),
        ("cut_power", "restart"),
        ("Server::Lock", "lock"),
        ("Server::Store", "store"),
    ] {
        moves = moves.replace(rust, text);
    }
    moves.replace(['(', ',', ')', ';'], " ")
}

#[test]
fn the_moves_of_the_chapters_own_tests_solve_only_the_first_exercise() {
    for exercise in &EXERCISES {
        let (chapter, _) = exercise.key.split_once('/').unwrap();
        let tests = read(&format!("chapters/{:02}-{chapter}/tests/chapter.rs", exercise.step));
        let solves = |test| matches!(exercise.judge(&moves_in(test)), Verdict::Passed(_));
        assert_eq!(tests.split("#[test]").any(solves), exercise.step == 3, "{chapter}");
    }
}

#[test]
fn another_harm_than_the_stated_one_does_not_pass() {
    assert_fails(&EXERCISES[0], "order A 3; after A WRITE; crash A", "まだ起きていない。");
}

#[test]
fn a_scenario_that_also_harms_the_chapters_program_does_not_pass() {
    let moves = "order A 3; before A WRITE; pause A; order B 5; after B READ; resume A";
    assert_fails(&EXERCISES[1], moves, "この章のプログラムにも害を出す。");
}

#[test]
fn a_move_that_cannot_be_made_is_named_by_its_line() {
    for line in ["resume A", "land", "pause Z", "before A WRTIE", "after A RENEW", "wait 0", "jump"]
    {
        assert_fails(
            &EXERCISES[1],
            &format!("order A 3; ; {line}"),
            &format!("3 行目の「{line}」: "),
        );
    }
}

#[test]
fn a_broken_chapter_is_noticed_before_any_answer() {
    let [_, fencing, ..] = EXERCISES;
    assert!(fencing.is_intact());
    assert!(!Exercise { own: double_acquisition::PROGRAM, ..fencing }.is_intact());
}

#[test]
fn full_width_and_mixed_case_moves_are_understood() {
    for exercise in &EXERCISES {
        let typed = exercise.solution.replace("order A ", "Order　ａ　").replace('5', "５");
        assert!(matches!(exercise.judge(&typed.replace('#', "＃")), Verdict::Passed(_)));
    }
}

/// 端末に出る行。
fn screen(exercise: &Exercise, answer: &str) -> Vec<String> {
    let (Verdict::Passed(report) | Verdict::Failed(report)) = exercise.judge(answer);
    chart::wrap(&report).lines().map(str::to_owned).collect()
}

#[test]
fn the_harm_stays_on_the_last_screen_of_eighty_by_twenty_four() {
    // `--watch` は、判定のあとに 7 行を出す。害の印の上には、その手の行が 3 つまである。
    const ROOM: usize = 24 - 7 - 3;
    let long_after = "\nwait 30\norder A 1\nwait 30\norder B 1\norder C 1";
    for exercise in &EXERCISES {
        for answer in [exercise.solution, &format!("{}{long_after}", exercise.solution)] {
            let lines = screen(exercise, answer);
            let width = |line: &String| line.chars().map(|it| it.len_utf8().min(2)).sum::<usize>();
            let is_harm = |it: &String| it.contains(&format!("  【害】{}", exercise.goal.label));
            assert!(lines.iter().all(|it| width(it) <= 80), "{lines:#?}");
            assert!(lines.iter().rev().take(ROOM).any(is_harm), "{lines:#?}");
        }
    }
}

#[test]
fn an_event_is_wrapped_in_its_column_and_the_written_moves_are_kept() {
    let starter = read("exercises/04-fencing/last-token/starter.txt");
    let lines = screen(&EXERCISES[1], &starter);
    assert!(lines.contains(&format!("{:39}-> 在庫: 1 < 2 なので拒否", "")), "{lines:#?}");
    // README の最初の演習は、題、4 行の案内とプロンプトを足しても、1 画面に収まる。
    assert!(lines.len() <= 24 - 6, "{lines:#?}");

    let lines = screen(&EXERCISES[1], &format!("{starter}after A WRITE\nafter A WRITE"));
    assert!(lines.iter().any(|it| it.contains("A: 書込 92")), "{lines:#?}");
}
