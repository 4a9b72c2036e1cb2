//! 判定の境目。どの規則にも、違反になる履歴と、よく似ていて違反にならない履歴を置く。
//! そのあとに、実行を重ねて成績表にする規則と、正しいロックを遅らせても違反にならないことを試す。
//!
//! TTL はどれも 1000 ミリ秒である。リースが確実に続く長さは 988 ミリ秒に、
//! ロックが空くことと応答を待つ上限は 3000 ミリ秒になる。

#![expect(clippy::unwrap_used, reason = "履歴の書き誤りは、テストの失敗である")]

use report_card::Mark::*;
use report_card::Problem::{self, *};
use report_card::protocol::{Answer, Op, Reply};
use report_card::{
    Card, Client, Ending, Event, Guarantee, Results, Run, Scenario, Sent, Subject, judge,
};
use serde_json::{from_value, json};

use Stage::*;

/// TTL が 1000 ミリ秒のロックの履歴を読む。`terms` は、`kind` と `can` を空白で区切ったものである。
///
/// 1 行は `時刻 誰 何 結果 数` で、`;` で区切る。時刻はミリ秒で、`始まり-終わり` とも書ける。
fn parse_run(terms: &str, history: &str) -> Run {
    let terms: Vec<_> = terms.split_whitespace().collect();
    let ready = json!({"v": 1, "kind": terms[0], "can": terms[1..], "ttl_ms": 1000});
    let mut run = Run::new(Scenario::Hold, "hold", from_value(ready).unwrap());
    for line in history.split(';') {
        let words: Vec<_> = line.split_whitespace().collect();
        let (called, completed) = words[0].split_once('-').unwrap_or((words[0], words[0]));
        // 履歴の時刻はミリ秒で、記録の時刻はマイクロ秒である。
        let [called, completed] = [called, completed].map(|it| it.parse::<u64>().unwrap() * 1000);
        // 時刻を 1 つだけ書いた行にも長さがあるよう、終わりを 100 マイクロ秒遅らせる。
        run.record(called, completed + 100, event(&words[1..]));
    }
    run
}

/// 履歴の 1 行のうち、`誰 何 結果 数` の部分を読む。結果の `none` は、応答がないことを表す。
fn event(words: &[&str]) -> Event {
    let client = from_value(json!(words[0])).unwrap();
    // 「何」は、故障の名前として読めれば故障である。
    if let Ok(fault) = from_value(json!(words[1])) {
        return Event::Fault { client: Some(client), fault, node: None, request: String::new() };
    }
    let number = words.get(3).map(|it| it.parse().unwrap());
    let op = match words[1] {
        "try" => Op::Acquire { wait_ms: 0 },
        "wait" => Op::Acquire { wait_ms: 8000 },
        "write" => Op::Write { value: number.unwrap() },
        "lost" => return Event::Lost { client },
        "exit" => return Event::Exited { client, output: String::new() },
        // 残りは、引数のない操作の名前である。
        name => from_value(json!({ "op": name })).unwrap(),
    };
    // 数は、トークンと読んだ値の両方に入れる。判定は、操作に合うほうだけを見る。
    let token = number.map(|it: i64| it.to_string()).unwrap_or_default();
    let answer = (words[2] != "none").then(|| from_value::<Answer>(json!(words[2])).unwrap());
    Event::Request {
        client,
        op,
        reply: answer.map(|it| Reply { token, value: number, ..it.into() }),
    }
}

/// B が `since` から `until` まで、100 ミリ秒ごとに拒否され続ける。
fn refused(since: usize, until: usize) -> String {
    let lines: Vec<_> = (since..=until).step_by(100).map(|at| format!("{at} B try no")).collect();
    lines.join(";")
}

/// `history` の違反が `expected` のとおりで、どれも図にできることを確かめる。
#[track_caller]
fn finds(terms: &str, history: &str, expected: &[Problem]) {
    let found = judge(&parse_run(terms, history));
    let problems: Vec<_> = found.iter().map(|it| it.problem).collect();
    assert_eq!(problems, expected, "{terms}: {history}");
    assert!(found.iter().all(|it| it.timeline().steps.len() > 1));
}

#[test]
fn a_lease_is_counted_from_its_request() {
    // 応答が 300 に届いても、リースは 0 から数えて 988 で終わる。
    finds("lease", "0-300 A try yes; 980 B try yes", &[Overlap]);
    finds("lease", "0-300 A try yes; 995 B try yes", &[]);
    // いったんは拒否したのに、期限の前に空いた。
    finds("lease", "0 A try yes; 600 B try no; 700 B try yes", &[Early]);
    finds("lease", "0 A try yes; 500 A renew yes; 1300 B try no; 1400 B try yes", &[Early]);
    finds("lease", "0 A try yes; 500-900 A release yes; 600 B try yes", &[]);
    // 失効した A の解放が、B のロックを消した。
    finds("lease", "0 A try yes; 1100 B try yes; 1200 A release yes; 1300 C try yes", &[Robbed]);
}

#[test]
fn a_late_yes_is_wrong_only_if_its_lease_would_have_met_the_rival() {
    // A のリースは、1100 の前には収まるが、500 の前には収まらない。
    finds("lease", "0-1500 A try yes; 1100 B try yes", &[]);
    finds("lease", "0-1200 A try yes; 500 B try yes", &[Overlap]);
    // 400 に送った延長が効いたなら、リースは 1388 までは続く。
    finds("lease", "0 A try yes; 400-2000 A renew yes; 1500 B try yes", &[]);
    finds("lease", "0 A try yes; 400-2000 A renew yes; 1100 B try yes", &[Revived]);
    // 失効したあとの延長は、間にほかの持ち主がいたときだけ違反である。
    finds("lease", "0 A try yes; 1100 B try yes; 1200 B release yes; 1300 A renew yes", &[Revived]);
    finds("lease", "0 A try yes; 1300 A renew yes", &[]);
}

#[test]
fn a_waiter_gets_a_whole_lease() {
    // B のリースは、待ち始めた 10 からではなく、A が解放した 1990 から数える。
    let waited =
        "0 A try yes; 10-2000 B wait yes; 900 A renew yes; 1800 A renew yes; 1990 A release yes";
    finds("lease", &format!("{waited}; 2300 C try no; 2400 C try yes"), &[Early]);
    finds("lease", &format!("{waited}; 2900 C try yes"), &[]);
    // B のリースは、C の取得の前に終わっていた可能性がある。
    finds("lease", "0-1500 B wait yes; 1150 C try yes; 1200 C release yes; 1600 A try yes", &[]);
}

#[test]
fn a_watchdog_or_session_lasts_until_a_fault_or_a_notice() {
    for kind in ["auto", "session"] {
        finds(kind, "0 A try yes; 4900 B try no; 5000 B try yes", &[Unrenewed]);
        finds(kind, "0 A try yes; 4000-6000 A isolate; 5000 B try yes", &[]);
        finds(kind, "0 A try yes; 4000 A lost; 5000 B try yes", &[]);
        finds(kind, "0 A try yes; 2000 A lost", &[Dropped]);
        finds(kind, "0 A try yes; 1800 B release yes; 2000 A lost", &[Erased]);
    }

    // 故障があっても、リースは期限まで続く。セッションには、その保証がない。
    finds("auto", "0 A try yes; 100 A cut; 200 B try yes", &[Early]);
    finds("auto", "0 A try yes; 10-610 A pause; 600 B try yes; 620 A lost", &[Early]);
    finds("session", "0 A try yes; 100 A cut; 200 B try yes", &[]);

    // 応答が 1 つ消えただけで失ってよいのは、失ったと伝える手段のあるロックだけである。
    let blip = "0 A try yes; 300 A lose_reply; 1300 B try no; 1400 B try yes";
    finds("auto", blip, &[Unrenewed]);
    finds("auto check", blip, &[]);

    // 延長のエラーが 1 回なら持ちこたえ、続くなら失ってよい。
    let erred = |fault| format!("0 A try yes; {fault}; 1300 B try no; 1400 B try yes");
    finds("auto", &erred("300 A reject"), &[Unrenewed]);
    finds("auto", &erred("300-1500 A refuse"), &[]);
}

#[test]
fn reentry_counts_only_if_declared() {
    // 2 回取得して、1 回だけ解放する。再入を宣言していれば、A はまだ持っている。
    let history = "0 A try yes 1; 10 A try yes 1; 20 A release yes; 30 B try yes 2";
    finds("auto", history, &[]);
    finds("auto reenter", history, &[Robbed]);
    // 再入を宣言していなければ、二度目の取得は、期限を延ばしたとはみなさない。
    finds("lease", "0 A try yes; 900 A try yes; 1100 B try yes", &[]);
    // 失効したあとの取得は、再入ではなく取り直しである。
    finds("lease reenter", "0 A try yes; 1100 B try yes; 1200 A try yes", &[Reentered]);
    finds("lease reenter", "0 A try yes; 1100 A try yes; 1200 A release yes; 1300 B try yes", &[]);
}

#[test]
fn tokens_rise_in_the_order_of_the_grants() {
    // トークンは、文字列ではなく数として比べる。
    finds("lease", "0 A try yes 9; 10 A release yes; 20 B try yes 10", &[]);
    finds("lease", "0 A try yes 9; 10 A release yes; 20 A try yes 9", &[TokenOrder]);
    // A の応答はあとに届くが、取得は B より先である。
    finds("lease", "0-1500 A try yes 1; 1100 B try yes 2", &[]);
    finds("lease", "0-1500 A try yes 3; 1100 B try yes 2", &[LateToken]);
    finds("lease", "0 A try yes 1; 1100 B try yes 1; 1110 C try yes 2", &[TokenOrder, Overlap]);
}

#[test]
fn an_accepted_write_is_never_lost() {
    // 失効した A と、新しい持ち主の B が、同じ値を読んでいる。
    let stale = "0 A try yes; 10 A read yes 0; 1100 B try yes; 1110 B read yes 0";
    finds(
        "lease",
        &format!("{stale}; 1120 A write yes 3; 1130 B write yes 5; 1140 B read yes 5"),
        &[LostUpdate],
    );
    // バージョンを比べる資源は、先に書いたほうを受理する。
    finds("lease", &format!("{stale}; 1120 A write yes 3; 1130 B write no 5"), &[]);
    finds("lease", &format!("{stale}; 1120 A write no 3; 1130 B write no 5"), &[Refused]);
    // 結果の分からない書き込みは、その値が読まれたら、受理されていたと分かる。
    let unsure = format!("{stale}; 1120 B write yes 5; 1130 A write unknown 3");
    finds("lease", &format!("{unsure}; 1140 B read yes 5"), &[]);
    finds("lease", &format!("{unsure}; 1140 B read yes 3"), &[LostUpdate]);
}

#[test]
fn a_running_holder_notices_before_the_next_grant() {
    let isolated = "0 A try yes; 10-1500 A isolate; 1100 B try yes";
    let paused = "0 A try yes; 10-1500 A pause; 1100 B try yes";

    // 通知には、届くまでの 50 ミリ秒を見込む。止められていた持ち主は、再開のあとでよい。
    finds("auto lost", &format!("{isolated}; 1120 A lost"), &[]);
    finds("auto lost", &format!("{isolated}; 1400 A lost"), &[ToldLate]);
    finds("auto lost", &format!("{paused}; 2400 A lost"), &[]);
    finds("auto lost", &format!("{paused}; 2700 A release no"), &[Untold]);

    // B の取得のあとの問い合わせに、まだ持っていると答える。
    finds("auto check", &format!("{paused}; 1510 A check yes"), &[StillSure]);
    finds("auto check", &format!("{isolated}; 20-1510 A check yes"), &[]);
    finds("session check", &format!("{paused}; 1510 A check yes"), &[]);
    finds("session check", &format!("{isolated}; 1200 A check yes"), &[StillSure]);

    // 気づかないだけなら判定は続き、そのあとの違反も見つかる。
    finds(
        "auto check",
        &format!("{paused}; 1510 A check yes; 1520 A release yes; 1530 C try yes"),
        &[StillSure, Robbed],
    );
}

#[test]
fn a_lock_that_nobody_holds_can_be_had_in_time() {
    // 落ちた持ち主のロックは、上限までに空く。動いている持ち主は、持ち続けてよい。
    finds("auto", &format!("0 A try yes; 10 A kill; {}", refused(100, 3000)), &[]);
    finds("auto", &format!("0 A try yes; 10 A kill; {}", refused(100, 3200)), &[NeverFree]);
    finds("auto", &format!("0 A try yes; {}", refused(100, 9000)), &[]);

    // 止められた持ち主のリースは失効するが、セッションは続いてよい。
    let paused = format!("0 A try yes; 10-9000 A pause; {}", refused(100, 8000));
    finds("auto", &paused, &[NeverFree]);
    finds("session", &paused, &[]);

    // 時間のかかったエラーは、ロックを取った可能性があるので、そこから数え直す。
    let erred = |until| format!("0 A kill; 1000-{until} B try unknown; {}", refused(1400, 4200));
    finds("auto", &erred(1010), &[NeverFree]);
    finds("auto", &erred(1300), &[]);
    // あとのエラーは、それまで空かなかったことの理由にならない。
    finds("auto", &(erred(1010) + "; 4300-4600 B try unknown; 4700 B try no"), &[NeverFree]);

    // 解放のあとは、TTL の半分のうちに空く。ほかに取得を試みたクライアントがいれば、
    // 解放のせいとは言い切れない。
    finds("auto", &format!("0 A try yes; 10 A release yes; {}", refused(100, 700)), &[Unreleased]);
    finds(
        "auto",
        &format!("0 A try yes; 5 C try no; 10 A release yes; {}", refused(100, 700)),
        &[],
    );
}

#[test]
fn every_call_returns_and_a_wait_lasts() {
    // 待機は 8000 ミリ秒である。早すぎても遅すぎても、空いたのを見逃してもいけない。
    finds("auto", "0 A try yes; 10-3000 B wait no", &[Impatient]);
    finds("auto", "0 A try yes; 10-8100 B wait no", &[]);
    finds("auto", "0 A try yes; 10-12000 B wait no", &[Overstay]);
    finds("auto", "0 A try yes; 10-8100 B wait no; 100 A release yes", &[Unwoken]);

    // 応答を待つ上限は、`backoff_ms` の宣言で延びる。故障があれば、直ってから数える。
    finds("auto", "0 A try yes; 10-4000 A release none", &[Hang]);
    let mut declared = parse_run("auto", "0 A try yes; 10-4000 A release none");
    declared.ready.backoff_ms = 1000;
    assert!(judge(&declared).is_empty());
    finds("auto", "0 A try yes; 10-9000 A release none; 20-8000 A hold_request", &[]);
}

#[test]
fn an_exit_after_a_fault_or_a_lapse_is_no_crash() {
    finds("auto", "0 A try yes; 100 A exit", &[Died]);
    finds("auto", "0 A try yes; 50 A cut; 100 A exit", &[]);
    finds("lease", "0 A try yes; 1000 A exit", &[]);
    // 終了の時刻の見積もりが取得の応答より前になっても、失効したことにはならない。
    finds("session", "0 A try yes; 10 A exit", &[Died]);
    finds("session", "299-368 B try yes; 365-524 B exit; 368-379 B release yes", &[Died]);
}

/// 違反のない履歴。
const RIGHT: &str = "0 A try yes; 10 B try no";
/// マシンの遅れでは説明できない二重取得。
const FIRM: &str = "0 A try yes; 10 B try yes";
/// 失効した A の解放が、B のロックを消す。
const STALE: &str =
    "0 A try yes; 10-1200 A pause; 1100 B try yes; 1210 A release yes; 1300 C try yes";
/// 遅れて届いた A の解放が、B のロックを消す。
const LATE: &str =
    "0 A try yes; 10-1250 A release yes; 11-1200 A hold_request; 1100 B try yes; 1300 C try yes";
/// 延長が止まる。混んだマシンのせいでもありうる。
const SOFT: &str = "0 A try yes; 4900 B try no; 5000 B try yes";

/// 同じ場合を `histories` の順に動かした結果。`adjust` は、判定の前に実行の条件を変える。
fn results(histories: &[&str], adjust: fn(&mut Run)) -> Results {
    let mut results = Results::default();
    for history in histories {
        let mut run = parse_run("auto check", history);
        adjust(&mut run);
        results.add(&run);
    }
    results
}

/// 条件を変えずに、`histories` を動かした成績表。
fn card(histories: &[&str]) -> Card {
    results(histories, |_| {}).card(Subject::default())
}

/// `run` を、狙った故障を起こせなかった実行にする。
fn miss(run: &mut Run) {
    run.ending = Ending::Missed("来ない");
}

#[test]
fn a_failure_needs_to_be_seen_again() {
    let calm: fn(&mut Run) = |_| {};
    // 30 ミリ秒の遅れは TTL の 40 分の 1 を超えるので、`SOFT` は証拠にならない。
    let busy: fn(&mut Run) = |it| it.lag = 30_000;
    // 動かした履歴、実行の条件、判定、まだ動かし直すか
    let cases: [(&[&str], _, _, bool); 10] = [
        // 遅れでは説明できない違反は、2 回で決まる。再現しなければ、上限の 7 回でやめる。
        (&[FIRM], calm, Undecided, true),
        (&[FIRM, FIRM], calm, Failed, false),
        (&[&[FIRM][..], &[RIGHT; 6]].concat(), calm, Undecided, false),
        // 遅れのせいでありうる違反は、1 回目を数えない。
        (&[SOFT, SOFT, RIGHT], calm, Undecided, true),
        (&[SOFT; 3], calm, Failed, false),
        (&[SOFT, RIGHT, RIGHT], calm, Passed, false),
        // 混んだマシンでは、遅れでは説明できない違反だけを数える。
        (&[SOFT; 7], busy, Undecided, false),
        (&[FIRM, FIRM], busy, Failed, false),
        (&[RIGHT], miss, NotTried, false),
        // 別々の違反は、再現ではない。
        (&[STALE, FIRM], calm, Undecided, true),
    ];
    for (histories, adjust, mark, is_open) in cases {
        let results = results(histories, adjust);
        assert_eq!(results.card(Subject::default()).outcomes[0].mark(), mark, "{histories:?}");
        assert_eq!(results.reruns().is_empty(), !is_open, "{histories:?}");
    }
}

#[test]
fn reruns_stop_at_the_seventh_run() {
    let six_runs = results(&[FIRM, RIGHT, RIGHT, RIGHT, RIGHT, RIGHT], |_| {});
    assert_eq!(six_runs.reruns().len(), 1);
}

#[test]
fn a_failure_without_faults_is_the_only_finding() {
    let mut results = results(&[STALE, STALE, SOFT, RIGHT], |_| {});
    for _ in 0..2 {
        let run = parse_run("auto check", FIRM);
        results.add(&Run { scenario: Scenario::Basic, case: "basic".into(), ..run });
    }
    assert!(results.reruns().is_empty());
    let card = results.card(Subject::default());
    assert!(card.causes().iter().map(|it| it.problem).eq([Overlap]));
    // 打ち切るまでにたまたま通った実行は、合格に数えない。
    assert_eq!(card.outcome(Scenario::Hold).unwrap().mark(), NotTried);
    assert!(!card.text().contains('✓'));
}

#[test]
fn an_interrupted_card_keeps_its_findings_and_passes_no_guarantee() {
    let mut results = results(&[RIGHT, FIRM, FIRM], |_| {});
    results.interrupt([Scenario::Try]);
    let card = results.card(Subject::default());
    assert_eq!(
        [Guarantee::Exclusion, Guarantee::Term].map(|it| card.mark(it)),
        [Failed, Undecided]
    );
    assert!(card.text().contains("try(中断した)"));
}

#[test]
fn a_refusing_server_gives_one_finding_wherever_it_began() {
    let histories = [
        "0-20 A try yes; 10-500 A refuse; 30 B try yes",
        // エラーになった解放は、B のロックを消していない。
        "0 A try yes; 10-30 A renew unknown; 20-1500 A refuse; 1100 B try yes; \
         1110 A release unknown; 1120 A try yes",
    ];
    let card = card(&histories.repeat(2));
    assert!(card.causes().iter().map(|it| it.problem).eq([Overlap]));
}

#[test]
fn a_guarantee_asks_only_for_what_was_not_declared() {
    let asks = |terms| {
        let subject = Subject { ready: parse_run(terms, RIGHT).ready, ..Subject::default() };
        results(&[RIGHT], |_| {}).card(subject).text().contains("can に wait")
    };
    assert!(asks("auto") && !asks("auto wait"));
}

#[test]
fn the_card_says_no_more_than_was_tried() {
    // 取得と拒否だけの履歴なので、ほかの保証は合格にならない。
    let card = card(&[RIGHT]);
    let passed = Guarantee::ALL.into_iter().filter(|it| card.mark(*it) == Passed);
    assert!(passed.eq([Guarantee::Exclusion, Guarantee::Term]));
}

/// `history` だけを、lockcheck の遅れを `lag_ms` として、上限まで動かし直す。
/// 成績表と、動かし直すたびに TTL に掛けた数を返す。
fn rerun_to_the_end(terms: &str, history: &str, lag_ms: u64) -> (Card, Vec<u64>) {
    let run = Run { lag: lag_ms * 1000, ..parse_run(terms, history) };
    let mut results = Results::default();
    let mut stretches = Vec::new();
    results.add(&run);
    while let Some((_, stretch)) = results.reruns().pop() {
        stretches.push(stretch);
        results.add(&run);
    }
    (results.card(Subject::default()), stretches)
}

#[test]
fn a_run_too_slow_to_test_anything_passes_nothing() {
    let slow = "応答が遅く";
    let busy = "マシンが混んでいる";
    let late_notice = "0 A try yes; 10-1500 A isolate; 1100 B try yes; 1400 A lost";
    // (宣言、履歴、lockcheck の遅れ、理由)
    let cases = [
        // 誰にでも与えるロック。A か B の応答を待つ間に、A のリースが過ぎる。
        ("lease", "0-1100 A try yes 1; 1110 B try yes 2", 0, slow),
        ("lease", "0 A try yes 1; 10-1100 B try yes 2", 0, slow),
        // 失効した A の解放が遅く、B のロックを消したのか、B も失効したのかが分からない。
        (
            "lease",
            "0 A try yes; 900 B try no; 1100 B try yes; 1110-2200 A release yes; 2210 C try yes",
            0,
            slow,
        ),
        // 遅れた通知と、終了した持ち主との重なりが、lockcheck の遅れの分の猶予に収まる。
        ("auto lost", late_notice, 100, busy),
        ("session", "0 A try yes; 400 B try yes; 500 A kill", 100, busy),
        ("auto", RIGHT, 300, busy),
    ];
    for (terms, history, lag_ms, reason) in cases {
        let (card, stretches) = rerun_to_the_end(terms, history, lag_ms);
        assert_eq!(stretches, [1, 2, 4, 4, 4, 4], "{history}");
        assert!(card.checks(None).iter().all(|it| it.mark == Undecided), "{history}");
        let text = card.text();
        assert!(!text.contains('✓') && text.contains(reason), "{history}: {text}");
    }
}

#[test]
fn a_reply_with_a_reason_to_be_late_is_not_slow() {
    for (terms, history) in [
        // 待つ取得と、あきらめるまでに時間をかける取得。
        ("lease", "0 A try yes; 10-1010 B wait yes"),
        ("lease", "0 A try yes; 10-510 B try no; 520-1010 B try yes"),
        // 故障にあったクライアントと、その故障に待たされたクライアント。
        ("lease", "0 A try yes; 10-20 A cut; 30-600 A release yes"),
        ("lease", "0 A try yes; 10-1500 A pause; 20-1510 B try yes"),
        // セッションは、応答を待つ間に終わらない。
        ("session", "0-1100 A try yes; 1110-2200 B try no"),
    ] {
        let (card, _) = rerun_to_the_end(terms, history, 0);
        assert_eq!(card.outcomes[0].mark(), Passed, "{history}");
    }
}

#[test]
fn expect_allows_known_causes_but_no_regression() {
    let [right, wrong, stale] = [RIGHT, FIRM, STALE].map(|it| card(&[it; 2]));
    let untried = results(&[RIGHT], miss).card(Subject::default());
    let fails = |now: &Card, before| now.checks(Some(before)).iter().any(|it| it.mark == Failed);

    // 前と同じ違反と、直った違反は許す。
    assert!(!fails(&wrong, &wrong));
    assert!(!fails(&right, &wrong));

    // 新しい違反と、試せなくなった保証は許さない。
    assert!(fails(&wrong, &right));
    assert!(fails(&stale, &wrong));
    assert!(fails(&untried, &right));

    // 同じ違反は、別の筋書きに現れても既知である。
    // `LATE` は `STALE` で説明がつくが、条件が違うので、同じ筋書きでだけ許す。
    let elsewhere = |history| {
        results(&[history; 2], |it| it.scenario = Scenario::Release).card(Subject::default())
    };
    assert!(!fails(&elsewhere(STALE), &stale));
    assert!(fails(&elsewhere(LATE), &stale));
    assert!(!fails(&card(&[LATE; 2]), &stale));
}

/// 遅れた解放は、照合しない解放で説明がつく。問い合わせの 2 つは、同じ違反である。
#[test]
fn each_cause_is_told_once() {
    let histories = [
        LATE,
        STALE,
        "0 A try yes; 10-1500 A isolate; 1100 B try yes; 1200 A check yes",
        "0 A try yes; 10-1500 A pause; 1100 B try yes; 1200 B release yes; 1600 A check yes",
        "0 A try yes; 10 B release yes; 20 B try no; 30 A try no; 500 A lost",
        "0 A try yes; 10-9000 A release none; 11-20 A lose_request",
    ];
    // どの違反も再現したことになるよう、3 回ずつ動かす。
    insta::assert_snapshot!(card(&histories.repeat(3)).text());
}

/// `history` に、「時刻、誰、接続、中身」のリクエストを添えた実行。`!` で始まる中身は、エラーにした。
fn with_requests(history: &str, requests: &[(u64, Client, usize, &str)]) -> Run {
    let sent = |&(at, client, link, text): &(u64, Client, usize, &str)| Sent {
        at: at * 1000 + 50,
        client,
        link,
        text: text.trim_start_matches('!').into(),
        is_rejected: text.starts_with('!'),
        during: None,
    };
    Run { requests: requests.iter().map(sent).collect(), ..parse_run("auto", history) }
}

#[test]
fn unshrunk_evidence_holds_a_delete_sent_during_a_refused_attempt() {
    let history = format!("0 A try yes; {}; 800 C try yes", refused(100, 700));
    let noise = Vec::from_iter((0..60).map(|nth| format!("GET {nth}")));
    let mut requests = Vec::from_iter(noise.iter().map(|text| (400, Client::B, 1, text.as_str())));
    requests.insert(30, (400, Client::B, 1, "DEL lock"));
    let found = judge(&with_requests(&history, &requests));
    let text = card(&[LATE]).detail(&found[0]);
    assert!(text.contains("B> DEL lock"), "{text}");
}

#[test]
fn a_finding_shows_the_requests_of_its_steps() {
    use Client::{A, B};
    let history = format!("0 A try yes; 10 A release no; {}", refused(100, 700));
    // A は、別の接続から解放したあとも延長を続ける。繰り返しの行(300)は、リクエストごと省く。
    let run = with_requests(
        &history,
        &[
            (0, A, 1, "LOCK"),
            (10, A, 2, "UNLOCK"),
            (100, B, 1, "LOCK"),
            (250, A, 1, "EXTEND"),
            (300, B, 1, "LOCK"),
            (550, A, 1, "EXTEND"),
            (700, B, 1, "LOCK"),
        ],
    );
    let detail = card(&[RIGHT]).detail(&judge(&run)[0]);
    let requests = detail.lines().filter(|it| it.contains("> ")).map(str::trim);
    let expected =
        ["A(接続 1)> LOCK", "A(接続 2)> UNLOCK", "B> LOCK", "A(2 回)> EXTEND", "B> LOCK"];
    assert_eq!(requests.collect::<Vec<_>>(), expected, "{detail}");
    assert!(!detail.contains("原因"), "{detail}");
}

#[test]
fn a_cause_is_told_only_where_the_history_proves_it() {
    let cause = |second| {
        let run = with_requests(FIRM, &[(10, Client::B, 1, "!SET"), (10, Client::B, 1, second)]);
        judge(&run)[0].cause()
    };
    assert!(cause("!SET").unwrap().starts_with("B の取得は、どのリクエストもエラー"));
    assert_eq!(cause("SET"), None);

    // 解放が消したと言えるのは、どの手も要ると確かめ、ほかに疑う操作がないときだけである。
    let cause = |history, is_minimal| {
        let run = parse_run("auto", history);
        let mut finding = judge(&run)[0].recurrence(&run).unwrap();
        finding.shrunk.is_minimal = is_minimal;
        finding.cause()
    };
    assert_eq!(cause(STALE, true).unwrap(), "A の解放が、B のロックを消している");
    assert_eq!(cause(STALE, false), None);
    assert_eq!(cause(&format!("{STALE}; 1220 A renew no"), true), None);

    // 再開した A のライブラリが先に延長を送っていれば、B の値を上書きしたのは、そちらかもしれない。
    let run = with_requests(STALE, &[(1205, Client::A, 1, "SET")]);
    let mut finding = judge(&run)[0].recurrence(&run).unwrap();
    finding.shrunk.is_minimal = true;
    assert_eq!(finding.cause(), None);
}

#[test]
fn a_pass_shows_a_lock_that_was_lost_with_no_fault() {
    let summary = |history| results(&[history], |_| {}).card(Subject::default()).summary();
    let capped = summary("0 A try yes; 10 B try no; 4000 A lost; 4100 B try yes");
    let row = capped.lines().find(|it| it.starts_with(Guarantee::Term.title())).unwrap();
    assert!(row.contains('✓') && row.contains("取得の 4.0 秒後にロックを失った"), "{capped}");
    let cut = summary("0 A try yes; 10 B try no; 3000-5000 A cut; 4000 A lost; 4100 B try yes");
    assert!(!cut.contains("ただし"), "{cut}");
}

/// クライアントが、この順に繰り返す段階。取得も解放も、呼び出し、サーバーでの実行、応答からなる。
#[derive(Clone, Copy, Default, PartialEq)]
enum Stage {
    #[default]
    CallAcquire,
    RunAcquire,
    HearAcquire,
    CallRelease,
    RunRelease,
    HearRelease,
}

/// [`simulate`] の中の、1 つのクライアントの進み具合。
#[derive(Clone, Copy, Default)]
struct Progress {
    /// 次の段階
    stage: Stage,
    /// 次の段階に進める時刻
    due: u64,
    /// 今の操作を呼び出した時刻
    called: u64,
    /// 得たトークン。得ていなければ 0
    token: u64,
}

/// 正しいロックを、3 つのクライアントが `ops` で取得しては解放する履歴。
///
/// `pause` は、クライアントの番号と段階から、その段階に進むまでの間隔(ミリ秒)を返す。
fn simulate(kind: &str, ops: [&str; 3], pause: impl Fn(usize, Stage) -> u64) -> String {
    let mut lines = Vec::new();
    // サーバーの状態。ロックの空く時刻と、最後に発行したトークン
    let mut expiry = 0;
    let mut newest = 0;
    let mut clients = [Progress::default(); 3];
    // 時刻を 10 ミリ秒ずつ、どの操作も終わる 30 秒まで進める。
    for now in (0..30_000).step_by(10) {
        for (index, Progress { stage, due, called, token }) in clients.iter_mut().enumerate() {
            let name = Client::ALL[index];
            let op = ops[index];
            // 途中の操作を残さないように、6 秒を過ぎたら呼ばない。
            let is_finished = *stage == CallAcquire && now > 6000;
            // 待つ取得は、ロックが空くか 8 秒たつまで、サーバーに留まる。
            let may_wait = *stage == RunAcquire && op == "wait" && now < *called + 8000;
            if now < *due || is_finished || (may_wait && now < expiry) {
                continue;
            }
            // 今の段階を実行して、次の段階を決める。
            *stage = match *stage {
                CallAcquire => {
                    *called = now;
                    *token = 0;
                    RunAcquire
                }
                // 空いていれば与える。
                RunAcquire if expiry <= now => {
                    newest += 1;
                    *token = newest;
                    expiry = if kind == "lease" { now + 1000 } else { u64::MAX };
                    HearAcquire
                }
                RunAcquire => HearAcquire,
                // トークンが 0 なら拒否なので、解放せずに取得からやり直す。
                HearAcquire if *token == 0 => {
                    lines.push(format!("{called}-{now} {name} {op} no"));
                    CallAcquire
                }
                HearAcquire => {
                    lines.push(format!("{called}-{now} {name} {op} yes {token}"));
                    CallRelease
                }
                CallRelease => {
                    *called = now;
                    RunRelease
                }
                RunRelease => {
                    // 持ち主の解放だけが、ロックを空ける。
                    if *token == newest {
                        expiry = 0;
                    }
                    HearRelease
                }
                HearRelease => {
                    lines.push(format!("{called}-{now} {name} release yes"));
                    CallAcquire
                }
            };
            *due = now + pause(index, *stage);
        }
    }
    lines.join(";")
}

/// [`simulate`] のどの段階を遅らせても、違反にならないことを確かめる。
fn passes_with_any_delay(kind: &str, ops: [&str; 3], hold: u64) {
    // 遅らせるクライアントの番号の範囲。1 つずつ遅らせたあと、全員を遅らせる。
    for slow_clients in [0..1, 1..2, 2..3, 0..3] {
        for slow in [CallAcquire, RunAcquire, HearAcquire, CallRelease, RunRelease, HearRelease] {
            // 遅れは、TTL の前後から選ぶ。
            for delay in [50, 700, 2500] {
                let pause = |client: usize, stage| {
                    // 解放の前には `hold` だけ持ち続け、次の取得の前には 300 ミリ秒休む。
                    let usual = match stage {
                        CallRelease => hold,
                        CallAcquire => 300,
                        _ => 0,
                    };
                    let is_slow = slow_clients.contains(&client) && stage == slow;
                    if is_slow { usual + delay } else { usual }
                };
                finds(kind, &simulate(kind, ops, pause), &[]);
            }
        }
    }
}

#[test]
fn a_right_lock_may_be_slow_at_any_stage() {
    // 持ち続ける長さは、TTL よりずっと短いものと、ずっと長いものを試す。
    for (kind, hold) in [("lease", 20_u64), ("lease", 3500), ("auto", 20), ("session", 3500)] {
        for ops in [["try"; 3], ["try", "wait", "wait"], ["try", "wait", "try"]] {
            passes_with_any_delay(kind, ops, hold);
        }
    }
}
