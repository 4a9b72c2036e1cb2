//! 反例が、初めに誤った行を指し、その根拠を残すこと。

use track::engine::Setup;
use track::judge::{STEPS, Verdict};

use crate::timeline::{assert_flaw, trace};

/// ステップ `number` の判定の表示。
fn printed(number: usize, timeline: &str) -> Vec<String> {
    squeezed(&STEPS[number - 1].judge(trace(Setup::STORY, timeline)))
}

/// `verdict` の表示の、空でない行。行の中の空白は、1 つに詰める。
fn squeezed(verdict: &Verdict) -> Vec<String> {
    let text = verdict.to_string();
    let lines = text.lines().filter(|line| !line.is_empty());
    lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn the_arrow_is_on_the_write_that_lied_and_not_on_the_read() {
    assert_flaw(
        9,
        "0 - APPLY 1 97 41 (dropped)
         0 - APPLY 2 95 42 → OK
         0 - APPLY 3 92 41 → OK
         ↑ OK と答えたのに、92 を書いていない。あとで読むと、在庫は 95 である。
         0 - APPLY 3 90 42 → OK
         0 - APPLY 1 97 43 → STALE 3
         0 - READ → VALUE 95",
    );
    assert_flaw(
        9,
        "0 - APPLY 1 97 41 → OK
         0 - APPLY 1 94 41 → OK
         ↑ 注文 41 はもう反映してあるのに、また書いている。あとで読むと、在庫は 94 である。
         0 - REGISTER 2 → VALUE 94",
    );
    assert_flaw(
        4,
        "0 - WRITE 2 95 → OK
         0 - WRITE 1 97 → STALE 2
         ↑ 拒否したのに、書いている。あとで読むと、在庫は 97 である。
         0 - AUDIT 97",
    );
}

#[test]
fn a_value_read_before_the_lock_was_held_is_named_as_the_cause() {
    assert_flaw(
        3,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 B START 42 5 0
         0 B READ → VALUE 100
         ↑ ロックを取得する前に読んでいるので、A の引いた 3 個が消える。
         0 A WRITE 1 97 → OK
         0 A RELEASE A 1 → OK
         0 B ACQUIRE B → GRANTED 2 10000
         0 B WRITE 2 95 → OK
         0 - AUDIT 95",
    );
    // 読んだときにはロックを持っていたのなら、その読み取りは誤りでない。
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A READ → VALUE 100
         10000 B START 42 5 0
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 95 → OK
         10000 B RELEASE B 2 → OK
         10000 A ACQUIRE A → GRANTED 3 10000
         10000 A WRITE 3 97 → OK
         ↑ この書き込みで、B の引いた 5 個が消える。取得し直したあと、在庫を読み直していない。
         10000 - AUDIT 97",
    );
}

#[test]
fn the_arrow_is_on_the_first_entry_that_spoils_the_books() {
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         10000 B START 42 5 0
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B WRITE 2 95 → OK
         ↑ この書き込みで、A の引いた 3 個が消える。
         10000 - AUDIT 95",
    );
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         0 A WRITE 1 94 → OK
         ↑ この書き込みで、注文より多く引いてしまう。
         0 - AUDIT 94",
    );
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A SHIP 6 → OK
         ↑ この依頼で、注文より多く出荷してしまう。
         0 A FINISH
         0 - AUDIT 100",
    );
}

#[test]
fn the_arrow_is_on_the_worker_that_gave_up() {
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A FINISH
         ↑ 注文 41 の 3 個を、まだ在庫から引いていない。
         0 - AUDIT 100",
    );
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 97 → OK
         10000 A FINISH
         ↑ 注文 41 の 3 個を、まだ出荷し終えていない。
         10000 - AUDIT 97",
    );
}

#[test]
fn no_entry_is_blamed_on_a_guess() {
    // 応答の前に落ちた書き込みが、もう引いていた可能性がある。
    assert_flaw(
        9,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A APPLY 1 97 41 (interrupted)
         10000 A FINISH
         10000 - AUDIT 97",
    );
    // 帳簿が最後に合えば、途中は問わない。
    assert_flaw(
        4,
        "0 A START 41 3 0
         0 A ACQUIRE A → GRANTED 1 10000
         0 A WRITE 1 99 → OK
         0 A WRITE 1 97 → OK
         0 A SHIP 3 → OK
         0 - AUDIT 97",
    );
}

#[test]
fn the_earlier_of_a_server_and_a_worker_is_blamed() {
    assert_flaw(
        3,
        "0 A START 41 3 1
         0 A INSPECT
         ↑ ロックを持たずに検品している。
         2000 A ACQUIRE A → REFUSED",
    );
    assert_flaw(
        3,
        "0 A START 41 3 1
         0 A ACQUIRE A → REFUSED
         ↑ ロックは空いている。応答は `GRANTED` になるはずである。
         0 A INSPECT",
    );
}

#[test]
fn a_blamed_box_comes_with_the_clock_and_a_count_of_folded_boxes() {
    let mut timeline = "0 A START 41 3 30
         0 A NOW → VALUE 0
         0 A ACQUIRE A → GRANTED 1 13000"
        .to_owned();
    for nth in 0..7 {
        let (at, reading) = (nth * 2_000, nth * 1_600);
        timeline += &format!("\n{at} A NOW → VALUE {reading}\n{at} A INSPECT");
    }
    let verdict = STEPS[7].judge(trace(Setup::leasing(13_000), &timeline));
    assert_eq!(
        squeezed(&verdict),
        [
            "0.000 秒 A NOW → VALUE 0",
            "0.000 秒 A ACQUIRE A → GRANTED 1 13000",
            "0.000 秒 A INSPECT",
            "(4 箱を省く)",
            "10.000 秒 A INSPECT",
            "12.000 秒 A NOW → VALUE 9600",
            "12.000 秒 A INSPECT",
            "↑ 検品が終わる前に、リースが時刻 13 秒に切れる。",
        ]
    );
}

#[test]
fn the_clock_is_shown_before_a_pause_and_before_a_late_renewal() {
    let timeline = "0 A NOW → VALUE 0
         0 A ACQUIRE A → GRANTED 1 10000
         10000 A NOW → VALUE 8000
         10000 A RENEW A 1 → REFUSED
         10000 A NOW → VALUE 8001
         10000 A PAUSE";
    let readings = printed(8, timeline).into_iter().filter(|line| line.contains("NOW"));
    let expected = ["10.000 秒 A NOW → VALUE 8000", "10.000 秒 A NOW → VALUE 8001"];
    assert_eq!(readings.collect::<Vec<_>>(), expected);
}

#[test]
fn only_the_same_refusal_is_folded_and_it_is_counted() {
    let timeline = "0 A ACQUIRE A → GRANTED 1 10000
         1000 B ACQUIRE B → BUSY A 1 9000
         2000 B ACQUIRE B → BUSY A 1 8000
         3000 B ACQUIRE B → BUSY A 1 7000
         4000 B ACQUIRE B → BUSY A 1 6000 (late)
         5000 B ACQUIRE B → BUSY A 1 5000
         10000 A ACQUIRE A → GRANTED 2 10000
         10000 B ACQUIRE B → BUSY A 2 10000
         11000 B ACQUIRE B → BUSY A 2 9000";
    let printed = printed(2, timeline);
    assert_eq!(printed[1], "1.000 秒 B ACQUIRE B → BUSY A 1 9000 (続く 2 回を省く)");
    // 遅れた応答、別のリースによる拒否、最後の呼び出しは、省かない。
    assert_eq!(printed.iter().filter(|line| line.contains("BUSY")).count(), 5);
}

#[test]
fn a_long_run_keeps_the_rows_that_lead_to_the_arrow() {
    let others = "\n0 - READ → VALUE 100".repeat(100);
    let timeline = format!("0 A START 41 3 0{others}\n0 A SHIP 3 → OK\n0 A FINISH{others}");
    let printed = printed(3, &format!("{timeline}\n0 - AUDIT 100"));
    let mut rest: Vec<_> = printed.iter().filter(|line| !line.contains("READ")).collect();
    assert_eq!(printed.len() - rest.len(), 29);
    rest.pop();
    assert_eq!(
        rest,
        [
            "(途中の 77 行を省く)",
            "0.000 秒 A SHIP 3 → OK",
            "0.000 秒 A (注文を終える)",
            "↑ 注文 41 の 3 個を、まだ在庫から引いていない。",
            "(途中の 95 行を省く)",
        ]
    );
}

#[test]
fn a_long_run_keeps_the_last_restart_and_the_first_delivery_of_the_order() {
    let others = "\n0 - READ → VALUE 100".repeat(100);
    let first = "0 A START 41 3 0\n0 A ACQUIRE A → GRANTED 1 10000\n0 A CRASH";
    let second = "0 B START 41 3 0\n0 B SHIP 3 → OK\n0 B FINISH\n0 - AUDIT 100";
    let timeline = format!(
        "0 - READ → VALUE 100{others}\n{first}{others}\n0 - RESTART store{others}\n{second}"
    );
    let printed = printed(3, &timeline).join("\n");
    for evidence in ["A ACQUIRE A", "A (落ちる)", "再起動する", "↑ 注文 41"] {
        assert!(printed.contains(evidence), "{evidence}\n{printed}");
    }
    assert!(printed.lines().count() < 40, "{printed}");
}

#[test]
fn a_flaw_ends_the_story_where_it_shows_even_if_the_order_never_ends() {
    let timeline = "0 - WRITE 1 97 → OK
         1000 - READ → VALUE 100
         2000 - READ → VALUE 100
         2000 A OVERDUE";
    assert_eq!(printed(3, timeline).last().unwrap(), "1.000 秒 READ → VALUE 100");
}

#[test]
fn an_overlap_ends_the_story() {
    let timeline = "0 A START 41 3 1
         0 A ACQUIRE A → GRANTED 1 10000
         9000 A INSPECT
         10000 B START 42 5 1
         10000 B ACQUIRE B → GRANTED 2 10000
         10000 B INSPECT
         11000 A RELEASE A 1 → REFUSED";
    let ending = ["10.000 秒 B INSPECT", "✗ A が検品している最中に、B も検品機を使った。"];
    assert!(printed(8, timeline).ends_with(&ending.map(String::from)));
}

/// ステップ 4 で、A が `round` を `times` 回繰り返し、終わらないまま打ち切られる実行の表示。
fn repeating(round: &str, times: usize) -> String {
    let rounds = format!("{round}\n").repeat(times);
    printed(4, &format!("0 A START 41 3 0\n0 A ACQUIRE A → GRANTED 1 10000\n{rounds}0 A OVERDUE"))
        .join("\n")
}

#[test]
fn the_arrow_is_on_a_success_that_is_ignored_again_and_again() {
    let read = "0 A READ → VALUE 100";
    assert!(repeating(read, 4).contains("VALUE 100\n↑ VALUE 100 が返ったのに"));
    assert!(!repeating(read, 3).contains('↑'));
    // 応答を聞いていなければ、やり直すのが正しい。
    assert!(!repeating("0 A READ → VALUE 100 (lost)", 9).contains('↑'));
}

#[test]
fn a_loop_is_shown_once_with_the_call_that_gets_nowhere() {
    for (round, arrow) in [
        ("0 A RENEW A 1 → GRANTED 1 10000", "↑ 延長できたのに"),
        ("0 A RENEW B 1 → REFUSED", "↑ 毎回 REFUSED"),
        ("0 A NOW → VALUE 0", "↑ この呼び出しを繰り返す"),
    ] {
        let printed = repeating(round, 100);
        assert!(printed.contains(arrow) && printed.lines().count() <= 5, "{printed}");
    }
}

#[test]
fn a_wrong_reply_names_the_earlier_step_that_forbids_it() {
    for (last, step) in [
        ("0 A ACQUIRE A → GRANTED 1 10000", "ステップ 1(第 1 章)"),
        ("10000 B ACQUIRE B → REFUSED", "ステップ 2"),
        ("0 A WRITE 2 95 → OK\n0 A WRITE 1 97 → OK", "ステップ 4"),
        ("0 A RELEASE A 2 → OK", "ステップ 6"),
        ("0 A APPLY 2 95 41 → OK\n0 - RESTART store\n0 A WRITE 1 97 → OK", "ステップ 7"),
    ] {
        let trace = trace(Setup::STORY, &format!("0 A ACQUIRE A → GRANTED 1 10000\n{last}"));
        let verdict = STEPS[7].judge(trace).citing(&STEPS[..7]);
        assert!(verdict.to_string().contains(step), "{verdict}");
    }
}
