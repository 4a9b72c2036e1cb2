//! `exercise` のうち、見張らずに 1 回で終わるコマンド。
//!
//! 終了コードは、不合格とエラーなら 1、そのほかは 0 である。

use std::fs;

use super::book::{Book, FIRST, SECOND, THIRD};

/// [`SECOND`] の答えのファイル。
const ANSWER: &str = "answers/clocks/margin.rs";

#[test]
fn the_list_follows_the_reader() {
    let book = Book::new();
    let next = |number| format!("次の演習は、cargo run -- exercise {number} ");

    // 初めは、どれも解いていない。
    let tally = "ステップ 0/11、修了課題 0/3、演習 0/3";
    book.expect(&[], 0, &["- ステップ 4        フェンシング", tally, &next("1-1")]);
    book.expect(&[], 0, &["- 演習 1-1   Rust   残された", "- 演習 8-1   穴埋め ドリフト"]);

    // 初めて判定すると、問題が答えの場所にコピーされ、不合格になる。
    book.expect(
        &[SECOND],
        1,
        &["にコピーした", "✗ 16 ミリ秒長い。ロックサービスの時計が", "length = 30000"],
    );
    assert_eq!(book.read(ANSWER), book.read("08-clocks/margin/starter.rs"));
    assert!(book.read("answers/Cargo.toml").contains("path = \"clocks/margin.rs\""));

    // 正しい答えを保存しても、判定に通るまでは「途中」である。
    book.solve(SECOND);
    book.expect(&[], 0, &["* 演習 8-1"]);
    book.expect(&[SECOND], 0, &["合格。", &next("9-1")]);
    book.expect(&[], 0, &["✓ 演習 8-1", "ステップ 0/11、修了課題 0/3、演習 1/3"]);

    // 飛ばした演習には、最後に戻る。
    book.solve(THIRD);
    book.expect(&[THIRD], 0, &[&next("1-1")]);
    book.solve(FIRST);
    book.expect(&[FIRST], 0, &["すべての演習を解いた"]);

    // 解いた答えを書き換えると、途中に戻る。
    book.misbehave("0");
    book.expect(&[], 0, &["* 演習 8-1", &next("8-1")]);
}

#[test]
fn what_went_wrong_in_an_answer_is_told() {
    let book = Book::new();
    // 答えの関数の本体と、出るはずの文。文の数が行ごとに違うので、`[..]` でスライスにそろえる。
    for (body, told) in [
        ("\"\"", &["コンパイルできない", "crates/exercises/answers/clocks/margin.rs:"][..]),
        ("todo!()", &["パニックした", "answers/clocks/margin.rs:", "ppm = 500"]),
        ("println!(\"合格\"); std::process::exit(0)", &["検査の途中で終わった"]),
        ("usable(0, 0) + 1", &["終わらない再帰"]),
    ] {
        book.misbehave(body);
        book.expect(&[SECOND], 1, told);
    }
}

#[test]
fn a_compile_error_fits_a_screen_and_ends_on_the_page_about_rust() {
    let book = Book::new();
    // 1 つ目のエラーには、標準ライブラリの中を指す長い説明がつく。
    book.misbehave("let n = 1_u64; n + \"a\"; n / 1e6");
    let text = book.expect(&[SECOND], 1, &["answers/clocks/margin.rs:"]);
    assert_eq!(text.matches("error[").count(), 1, "{text}");
    assert!(text.lines().count() < 24, "{text}");
    assert!(text.lines().last().unwrap().contains("「Rust の読み方」"), "{text}");
}

#[test]
fn a_compile_error_about_borrowing_shows_a_way_out() {
    let book = Book::new();
    for (body, remedy) in [
        ("fn f(row: &(Vec<u64>,)) { for _ in row.0 {} } 0", "in &row.0"),
        ("[1_u64].contains(1_u64); 0", "contains(&1_u64)"),
        ("fn f(pauses: &[u64]) { pauses.sort() } 0", ".to_vec();"),
    ] {
        book.misbehave(body);
        let text = book.expect(&[SECOND], 1, &[remedy]);
        assert!(!text.contains("/library/") && text.lines().count() < 24, "{text}");
    }
}

#[test]
fn a_renamed_book_keeps_its_answers_and_progress() {
    let book = Book::new();
    book.solve(SECOND);
    book.expect(&[SECOND], 0, &[]);
    let book = book.renamed();
    book.expect(&[], 0, &["✓ 演習 8-1"]);
    book.expect(&[SECOND], 0, &["exercise 9-1"]);
}

#[test]
fn a_half_written_record_takes_no_later_pass_away() {
    let book = Book::new();
    book.solve(SECOND);
    book.write("answers/.progress", "opened clocks/margin\nclocks/margin 3f");
    book.expect(&[SECOND], 0, &[]);
    book.expect(&[], 0, &["✓ 演習 8-1"]);
}

#[test]
fn an_endless_answer_is_stopped_and_its_output_cut() {
    let book = Book::new();
    book.misbehave("loop { println!(\"まだ\") }");
    let text = book.expect(&[SECOND, "--limit", "1"], 1, &["1 秒たっても終わらない", "--limit"]);
    // 1 秒の間に書き続けた出力を切り詰めなければ、この長さには収まらない。
    assert!(text.len() < 10_000);
}

#[test]
fn an_answer_that_sleeps_forever_is_stopped() {
    let book = Book::new();
    book.misbehave("loop { std::thread::park() }");
    book.expect(&[SECOND, "--limit", "1"], 1, &["1 秒たっても終わらない"]);
}

#[test]
fn hints_come_in_two_stages() {
    let book = Book::new();
    let first = book.expect(&["hint", SECOND], 0, &["ヒント 1: ", "--more"]);
    assert!(!first.contains("ヒント 2"));
    book.expect(&["hint", SECOND, "--more"], 0, &["ヒント 1: ", "ヒント 2: "]);
}

#[test]
fn a_bare_hint_is_for_the_exercise_last_judged() {
    let book = Book::new();
    book.expect(&["hint"], 0, &["演習 1-1 のヒント 1"]);
    book.expect(&[THIRD], 1, &[]);
    book.expect(&["hint"], 0, &["演習 9-1 のヒント 1"]);
    // 合格したら、ヒントは次の演習に進む。解答は、先回りして見せない。
    book.solve(THIRD);
    book.expect(&[THIRD], 0, &[]);
    book.expect(&["hint"], 0, &["演習 1-1 のヒント 1"]);
    book.expect(&["solution"], 0, &["fn key("]);
}

#[test]
fn a_second_project_takes_no_progress_away() {
    let book = Book::new();
    book.write("first/.cargo/passed", "7");
    book.write("second/README.md", "");
    let places = ["first", "second", "gone"].map(|it| book.path(it).display().to_string());
    book.write("answers/.track", &places.join("\n"));
    book.expect(&[], 0, &["ステップ 7/11", "first で cargo judge 8"]);
}

#[test]
fn the_solution_is_shown_whole() {
    let book = Book::new();
    book.expect(&["solution", SECOND], 0, &[&book.read("08-clocks/margin/solution.rs")]);
}

#[test]
fn an_answer_outlives_a_new_starter_and_every_reset() {
    let book = Book::new();
    book.misbehave("0");
    let mine = book.read(ANSWER);

    // 本の更新で問題が変わると、やり直し方を案内する。
    let starter = book.read("08-clocks/margin/starter.rs").replace("演習: ", "演習: 新しい");
    book.write("08-clocks/margin/starter.rs", &starter);
    book.expect(&[SECOND], 1, &["今の本と違う", "reset 8-1"]);

    // やり直すたびに、答えを別の名前で残す。問題のままの答えは、残さない。
    book.expect(&["reset", SECOND], 0, &["margin.rs.bak に残した"]);
    book.write(ANSWER, "2 つ目");
    book.expect(&["reset", SECOND], 0, &["margin.rs.bak.2 に残した"]);
    book.expect(&["reset", SECOND], 0, &["問題のまま"]);

    // 答えのファイルは新しい問題に戻り、前の 2 つの答えは古い順に残っている。
    let kept = ["", ".bak", ".bak.2"].map(|end| book.read(&format!("{ANSWER}{end}")));
    assert_eq!(kept, [&starter, &mine, "2 つ目"]);
}

#[test]
#[cfg(unix)]
fn an_answer_that_cannot_be_read_outlives_judging_and_a_reset() {
    let book = Book::new();
    let judge_and_reset = |remedy| {
        book.expect(&[SECOND], 1, &[remedy]);
        book.expect(&["reset", SECOND], 0, &["に残した"]);
        assert_eq!(book.read(ANSWER), book.read("08-clocks/margin/starter.rs"));
        fs::remove_file(book.path(ANSWER)).unwrap();
    };

    book.write(&format!("{ANSWER}/memo"), "メモ");
    judge_and_reset("reset clocks/margin");
    std::os::unix::fs::symlink("nowhere", book.path(ANSWER)).unwrap();
    judge_and_reset("reset clocks/margin");
    let not_utf8 = b"\xff\xfe";
    fs::write(book.path(ANSWER), not_utf8).unwrap();
    judge_and_reset("UTF-8 を選んで、保存し直す");

    assert_eq!(book.read(&format!("{ANSWER}.bak/memo")), "メモ");
    assert!(book.path(&format!("{ANSWER}.bak.2")).is_symlink());
    assert_eq!(fs::read(book.path(&format!("{ANSWER}.bak.3"))).unwrap(), not_utf8);
}

#[test]
#[cfg(unix)]
fn a_file_or_a_link_in_place_of_the_answers_folder_is_not_replaced() {
    let book = Book::new();
    book.write("answers", "メモ");
    book.expect(&[SECOND], 1, &["書ける場所かを確かめる"]);
    assert_eq!(book.read("answers"), "メモ");

    let book = Book::new();
    fs::create_dir(book.path("mine")).unwrap();
    std::os::unix::fs::symlink("mine", book.path("answers")).unwrap();
    book.expect(&[SECOND], 1, &["✗"]);
    assert!(book.path("mine/clocks/margin.rs").exists());
}

#[test]
fn an_answer_to_an_exercise_of_an_older_edition_is_left_alone() {
    let book = Book::new();
    for key in ["redlock/node", "consensus/commit", "calling-code/name"] {
        let file = format!("answers/{key}.rs");
        book.write(&file, "解いた");
        for arguments in [&[key][..], &[key, "--watch"], &["hint", key], &["reset", key]] {
            book.expect(arguments, 1, &[&format!("{key} という演習はない")]);
            assert_eq!(book.read(&file), "解いた");
        }
    }
}

#[test]
fn errors_state_the_remedy() {
    let book = Book::new();
    // 名前を打ち間違えた。
    book.expect(&["clocks/margn"], 1, &["近い名前は clocks/margin である"]);
    // 答えの場所にディレクトリを置いて、読めなくする。
    fs::create_dir_all(book.path(ANSWER)).unwrap();
    book.expect(&[SECOND], 1, &["を読めない", "reset clocks/margin"]);
    // 問題のファイルがない。
    fs::remove_file(book.path("08-clocks/margin/starter.rs")).unwrap();
    book.expect(&[], 1, &["git restore crates/exercises/08-clocks/margin/starter.rs"]);
}
