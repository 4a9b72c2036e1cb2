//! 見つけることの 1 つずつに、見つかる履歴と、境目の向こう側で見つからない履歴を並べる。
//!
//! `{987|988}` は、左を選ぶと見つかり、右を選ぶと見つからない。`~` をつけた出来事だけは、証拠に入らない。

use report_card::Client::{self, A, B, C};
use report_card::Problem::{self, *};
use report_card::{Outcome, judge};

use crate::written::{MS, assert_drawable, operation, run};

fn side(text: &str, index: usize) -> String {
    let choose = |piece: &str| match piece.split_once('}') {
        Some((choices, rest)) => choices.split('|').nth(index).unwrap().to_owned() + rest,
        None => piece.to_owned(),
    };
    text.split('{').map(choose).collect()
}

/// 左では、`client` に `problem` が `lasted` ミリ秒の長さで見つかる。右では `other` が見つかる。
#[track_caller]
fn twins(problem: Problem, client: Client, lasted: u64, other: Option<Problem>, text: &str) {
    let left = side(text, 0);
    let outcome = Outcome::of(&run(&left));
    let Some(found) = &outcome.finding else { panic!("何も見つからない: {left}") };
    assert_eq!(
        (found.problem, found.client, found.lasted),
        (problem, client, lasted * MS),
        "{left}"
    );
    let lines = left.split_once(':').unwrap().1.split(';').map(str::trim);
    let shown = lines.filter(|it| !(it.is_empty() || it.starts_with('~') || it.starts_with("end")));
    let mut shown: Vec<_> = shown.map(operation).collect();
    shown.sort_by_key(|it| it.called);
    assert_eq!(found.witness, shown, "{left}");
    assert_drawable(&outcome);
    let right = side(text, 1);
    assert_eq!(judge(&run(&right)).map(|it| it.problem), other, "{right}");
}

/// どの履歴でも、右では何も見つからない。
#[track_caller]
fn finds(problem: Problem, client: Client, lasted: u64, texts: &[&str]) {
    for text in texts {
        twins(problem, client, lasted, None, text);
    }
}

#[test]
fn a_lease_is_promised_from_the_call_for_its_validity() {
    let texts = [
        "basic lease: A acquire 0-500 yes; B acquire 900-{987|988} yes",
        "basic lease early=100: A acquire 0-10 yes; B acquire 800-{887|888} yes",
        "basic lease: A acquire 0-10 yes; A renew 500-510 yes; B acquire 1400-{1487|1488} yes",
        "basic lease: A acquire 0-10 yes; A renew 500-510 {yes|unknown}; B acquire 1400-1410 yes",
        "basic lease: A acquire 0-10 yes; A pause 20-2000; B acquire 900-{987|988} yes",
        "basic lease: A acquire 0-10 {yes|unknown}; B acquire 20-30 yes",
        "basic lease: A acquire 0-10 yes; {B|A} acquire 20-30 yes",
    ];
    finds(Overlap, B, 0, &texts);
}

#[test]
fn a_promise_ends_when_the_holder_lets_go_or_is_told() {
    let texts = [
        "basic session: A acquire 0-10 yes; B acquire 20-30 yes; {~A release 31|A release 30}-40 no",
        "basic lease: A acquire 0-10 yes; B acquire 20-30 yes; {~A kill 31|A kill 30}-40",
        "basic lease: A acquire 0-10 yes; B acquire 800-900 yes; ~A lost {901|900}",
        "basic lease: A acquire 0-10 yes; ~A check 800-810 {unknown|no}; B acquire 890-900 yes",
        "basic lease: A acquire 0-10 yes; ~A renew 800-810 {unknown|no}; B acquire 890-900 yes",
        "basic lease: A acquire 0-10 yes; {C|A} release 12-15 yes; B acquire 20-30 yes",
    ];
    finds(Overlap, B, 0, &texts);
    let exit = "basic session: A acquire 0-10 yes; B acquire 20-30 yes; ~A exited {31|30}";
    twins(Overlap, B, 0, Some(Died), exit);
}

#[test]
fn a_watchdog_and_a_session_are_promised_until_a_fault() {
    let texts = [
        "basic auto: A acquire 0-10 yes; B acquire 2990-3000 yes; ~A cut {3001|3000}-4000",
        "basic auto: A acquire 0-10 yes; A cut 20-4000; B acquire 900-{987|988} yes",
        "basic session: A acquire 0-10 yes; B acquire 20-30 yes; ~A blackhole {31|30}-40",
        "basic session: A acquire 0-10 yes; {C|A} pause 20-30; B acquire 40-50 yes",
        "basic session: A acquire 0-10 yes; A delay 20-{119|120}; B acquire 200-210 yes",
        "basic session: A acquire 0-10 yes; A {delay|lose_reply} 20-21; B acquire 200-210 yes",
        // 直ったばかりの故障は、再入なら最初の取得から数える。
        "basic session: ~A cut 0-{100|101}; A acquire 1100-1110 yes; B acquire 1200-1210 yes",
        "basic session: ~A acquire 0-10 yes; ~A cut 20-30; {~A release 40-50 no|};
         A acquire 2000-2010 yes; B acquire 2020-2030 yes",
    ];
    finds(Overlap, B, 0, &texts);
}

#[test]
fn a_grant_inside_the_promise_of_another_needs_no_promise_of_its_own() {
    let texts = [
        "wait_crash lease: A acquire 0-10 yes; B acquire 20-{1887|1888} yes; A renew 900-910 yes",
        "wait_crash lease: A acquire 0-10 yes; B acquire 20-1500 yes; A renew 900-{987|989} yes",
        "wait_crash lease: A acquire 0-{20|21} yes; B acquire 20-1500 yes; A renew 900-910 yes",
        "basic session: B cut 0-5; A acquire 0-10 yes; B acquire 20-30 {yes|no}",
        "basic session: B acquire 0-10 yes; B cut 20-50; A acquire 30-40 yes; {B release 60-70 no|};
         B acquire 80-90 yes",
    ];
    finds(Overlap, B, 0, &texts);
}

#[test]
fn the_first_overlap_is_shown_with_what_led_to_it() {
    let text = "zombie_release lease: ~C acquire 0-5 yes; ~C release 6-9 yes; A acquire 10-20 yes;
        A pause 30-1110; ~B acquire 500-510 no; B acquire 1050-1060 yes; A release 1100-1120 yes;
        C acquire 1130-1140 {yes|no}; ~A acquire 1150-1160 {yes|no}";
    finds(Overlap, C, 0, &[text]);
    let edges = "basic lease: C release 5-10 no; A acquire 10-20 yes; C acquire 15-40;
        B acquire 30-40 {yes|no}; C lost 40";
    finds(Overlap, B, 0, &[edges]);
}

#[test]
fn a_renewal_across_the_whole_grant_of_another_is_a_revival() {
    let texts = [
        "basic lease: A acquire 0-10 yes; B acquire 1000-1010 yes; B release 1020-1030 yes;
         A renew 1040-1050 {yes|no}",
        "basic lease: A acquire 0-10 yes; B acquire 1000-{1010|1011} yes; A renew 1010-2100 yes",
        "basic lease: A acquire 0-1000 yes; B acquire {1000|999}-1010 yes; A renew 2100-2110 yes",
        // エラーになった取得は、ロックを取ったかもしれない。
        "basic lease: A acquire 0-10 yes; B acquire 1000-1010 yes;
         ~A acquire 2100-2110 {no|unknown}; A renew 2120-2130 yes",
    ];
    finds(Revived, A, 0, &texts);
}

#[test]
fn tokens_grow_between_ordered_grants() {
    let texts = [
        "tokens lease: A acquire 0-10 yes #7; B acquire 1000-1010 yes #{7|8}",
        "tokens lease: A acquire 0-10 yes #10; B acquire 1000-1010 yes #{9|100}",
        "tokens lease: A acquire 0-10 yes #{8|007}; B acquire 1000-1010 yes #{007|8}",
        "tokens lease: A acquire 0-10 yes #0; B acquire 1000-1010 yes {#0|}",
        "tokens lease: A acquire 0-10 yes #99999999999999999999998;
         B acquire 1000-1010 yes #9999999999999999999999{8|9}",
        "tokens lease: A acquire 0-1000 yes #8; B acquire {1000|999}-1010 yes #7",
        "{tokens|basic} lease: A acquire 0-10 yes #7; B acquire 1000-1010 yes #7",
    ];
    finds(TokenOrder, B, 0, &texts);
}

#[test]
fn only_a_holder_that_may_not_have_let_go_gets_the_same_token_again() {
    let texts = [
        "tokens session: A acquire 0-10 yes #7; {A release 20-30 yes|}; A acquire 40-50 yes #7",
        "tokens session: A acquire 0-10 yes #7; A release 20-30 {no|unknown}; A acquire 40-50 yes #7",
        "tokens session: A acquire 0-10 yes #7; A acquire 40-50 yes #{6|7}",
        "tokens session: A acquire 0-10 yes #7; A acquire 20-30 yes #7; A release 40-50 yes;
         {A release 60-70 yes|}; A acquire 80-90 yes #7",
        "tokens lease: A acquire 0-10 yes #7; B acquire 1000-1010 yes #8; B release 1020-1030 yes;
         A acquire 1040-1050 yes #{8|9}",
    ];
    finds(TokenOrder, A, 0, &texts);
}

#[test]
fn two_accepted_writes_on_one_value_lose_an_update() {
    let story = |end: &str| {
        "stale_write lease: A acquire 0-10 yes; A read 20-30 yes =4; A pause 40-1100;
         B acquire 1000-1010 yes; "
            .to_owned()
            + end
    };
    for end in [
        "B read 1020-1030 yes =4; B write 1040-1050 yes =5; A write 1090-1110 {yes|no} =5",
        "B read 1020-1030 yes =4; B write 1040-1050 {yes|unknown} =5; A write 1090-1110 yes =5",
        "B read 1020-1030 yes ={4|3}; B write 1040-1050 yes ={5|4}; A write 1090-1110 yes =5",
        "B read 1020-1030 {yes|no} =4; B write 1040-1050 yes =5; A write 1090-1110 yes =5",
    ] {
        finds(LostUpdate, A, 0, &[&story(end)]);
    }
}

#[test]
fn a_grant_to_a_waiter_whose_session_had_ended_is_stale() {
    let story = "wait_zombie session: A acquire 0-10 yes; B acquire 20-3210 yes wait=4000;
        B pause 100-3200; A release 2100-2110 yes; C acquire 2120-2130 yes";
    for (part, choice) in [
        ("3210 yes", "3210 {yes|no}"),
        ("release 2100", "release {2100|2099}"),
        ("2120-2130", "2120-{3087|3088}"),
        ("100-3200", "100-{2131|2130}"),
        ("B pause", "B {pause|cut}"),
        ("2130 yes", "2130 yes; ~C release {3211|3210}-3300 yes"),
        ("2130 yes", "2130 yes; A cut {2100|2099}-2105"),
        ("2130 yes", "2130 yes; {|C release 3000-3010 yes; A acquire 3020-3030 yes}"),
        ("A acquire 0-10", "~C acquire 0-1 yes; ~C release 2-3 yes; A acquire 4-{20|21}"),
    ] {
        finds(StaleGrant, B, 0, &[&story.replacen(part, choice, 1)]);
    }
    let renewed = "wait_zombie lease: A acquire 0-10 yes; B acquire 20-2210 yes wait=4000;
        B pause 100-2200; ~A renew 900-{987|989} yes; ~A renew 1800-1810 yes;
        A release 2100-2110 yes; C acquire 2120-2130 yes";
    finds(StaleGrant, B, 0, &[renewed]);
}

#[test]
fn a_loss_without_a_fault_is_false() {
    let texts = [
        "basic lease: A acquire 0-10 yes; A renew 700-{737|738} no",
        "basic lease: A acquire 0-10 yes; A renew 500-510 {yes|unknown}; A check 1000-1010 no",
        "basic lease: A acquire 0-10 yes; A check 20-30 {no|unknown}",
        "basic auto: A acquire 0-10 yes; A lost 3000; ~A pause {3001|3000}-3100",
        "basic session: A acquire 0-10 yes; A lost 30; ~A release {31|30}-40 yes",
        "basic session: A acquire 0-10 yes; A lost {10|9}",
        "basic session: A acquire 0-10 yes; {|restart 20-30}; A lost 40",
        "basic session: {A|B} acquire 0-10 yes; A lost 40",
    ];
    finds(FalseLoss, A, 0, &texts);
}

#[test]
fn a_lock_that_nobody_may_hold_is_free_within_the_bound() {
    let texts = [
        "crash lease: A acquire 0-10 yes; B acquire 100-110 no; ~B acquire 3000-3010 no;
         B acquire {5010|5009}-5020 no",
        "crash lease: A acquire 0-10 yes; B acquire 1000-1010 {no|yes}; B acquire 5010-5020 no",
        "crash lease: A acquire 0-10 yes; {B acquire 100-110 unknown|}; B acquire 5010-5020 no",
        "crash lease: A acquire 0-10 yes; A renew 20-{30|31} yes; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash session: A acquire 0-10 yes; A kill 20-{30|31}; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash session: A acquire 0-10 yes; {A release 20-30 yes|}; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash lease: A acquire 0-20; A kill 10-{30|31} EXPIRE; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash lease: A acquire 0-20 unknown; A delay 10-{30|31}; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash lease: A acquire 0-10 yes; B cut 20-{30|31}; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash lease: B acquire 0-10 yes; B release 20-{30|31} yes; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash lease: B renew 20-{30|31} yes; B acquire 100-110 no; B acquire 5030-5040 no",
        "crash lease: B release 20-{30|31} no; B acquire 100-110 no; B acquire 5030-5040 no",
        "crash lease: B acquire 0-10 no; B acquire {5000|4999}-5010 no",
        "crash lease: B acquire 0-10 no; B {acquire|check} 5000-5010 no",
        "crash lease: B acquire 0-10 no; B acquire 5000-5010 {no|}",
        "crash lease: {A|B} acquire 0-10 yes; B acquire 1000-1010 no; B acquire 5010-5020 no",
        "crash auto: A acquire 0-{30|31} yes; A pause 20-9000; B acquire 100-110 no;
         B acquire 5030-5040 no",
        // 止めても、セッションは続いてよい。直った故障のあとは、ウォッチドッグも動いてよい。
        "crash {auto|session}: A acquire 0-10 yes; A pause 30-9000; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash {auto|session}: A acquire 0-10 yes; A blackhole 30-9000; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash session: A acquire 0-10 yes; A cut 30-{5040|5039}; B acquire 100-110 no;
         B acquire 5030-5040 no",
        "crash session: A acquire 0-10 yes; {A|C} cut 30-9000; B acquire 100-110 no;
         B acquire 5030-5040 no",
        // 奪われた持ち主は、もう言い訳にならない。ただし、解放していないハンドルは再入を拒否してよい。
        "crash auto: ~{A|B} acquire 0-10 yes; ~{A|B} pause 20-1000; C acquire 1100-1110 yes;
         C release 1120-1130 yes; B acquire 1200-1210 no; B acquire 6130-6140 no",
        // あとから起きたことは、言い訳にならない。
        "crash lease: A acquire 0-10 yes; B acquire 100-110 no; B acquire 5010-5020 no;
         ~C acquire {5020|5019}-5030 no",
    ];
    finds(NeverFree, B, 5000, &texts);
    let late = "crash lease late=500: A acquire 0-10 yes; B acquire 100-110 no;
        B acquire {5510|5509}-5520 no";
    finds(NeverFree, B, 5500, &[late]);
}

#[test]
fn a_fresh_client_tells_a_stuck_handle_from_a_stuck_lock() {
    let story = |end: &str| {
        "cut_again lease: A acquire 0-10 yes; A release 20-30 yes; A acquire 100-110 no; "
            .to_owned()
            + end
    };
    let refused = story("A acquire 5030-5040 no; C acquire 5050-5060 {yes|no}");
    twins(StuckHandle, A, 5000, Some(NeverFree), &refused);
    let own = story("A acquire 5030-5040 no; {C|A} acquire 5040-5060 yes");
    twins(StuckHandle, A, 5000, Some(NeverFree), &own);
    let failed = story("A acquire 5030-5040 {unknown|no}; C acquire 5050-5060 yes");
    twins(DeadHandle, A, 5000, Some(StuckHandle), &failed);
}

#[test]
fn an_error_that_keeps_others_out_of_a_free_lock_left_an_orphan() {
    let story = "zombie_again lease: B acquire 0-10 yes; B release 20-30 yes;
        A acquire 40-50 unknown; B acquire 300-310 no";
    for (part, choice) in [
        ("300-310", "{300|299}-310"),
        ("lease", "lease late={0|1}"),
        ("50 unknown", "50 {unknown|no}"),
        ("A acquire", "A {acquire|check}"),
        ("B acquire 300", "B {acquire|check} 300"),
        ("release 20-30", "release {39|40}-45"),
        ("30 yes", "30 {yes|unknown}"),
        ("310 no", "310 {no|unknown}"),
        ("B acquire 300", "{B|A} acquire 300"),
        ("310 no", "310 no; C acquire {301|300}-400 yes"),
        ("310 no", "310 no; {|A cut 35-60}"),
        ("310 no", "310 no; {|A cut 40-60}"),
        ("B release 20-30 yes", "{B release 20-30 yes|}"),
    ] {
        finds(Orphan, A, 0, &[&story.replacen(part, choice, 1)]);
    }
}

#[test]
fn a_reply_comes_within_the_bound_after_the_wait_and_the_faults() {
    let texts = [
        "basic lease: A release 100-{5100|5099}",
        "basic lease: A release 100-5100 {|yes}",
        "basic lease: A acquire 100-{5600|5599} wait=500",
        "basic lease: A acquire 100-5600; A blackhole 50-{600|601}",
        "basic lease: A acquire 100-5600; restart 200-{600|601}",
        "basic lease: A acquire 100-5100; {B|A} cut 200-600",
        "basic lease: A acquire 100-5100; ~A kill {5101|5100}-5110",
    ];
    finds(Hung, A, 5000, &texts);
}

#[test]
fn an_exit_is_a_death_and_a_kill_is_not() {
    finds(Died, A, 0, &["basic lease: A acquire 0-10 yes; A {exited|kill} 20 Traceback"]);
}

#[test]
fn a_server_fault_takes_the_blame_from_the_client() {
    let texts = [
        "restart lease: A acquire 0-10 yes; restart 20-30; B acquire 900-{987|988} yes",
        "restart session: A acquire 0-10 yes; failover 20-30; B acquire 40-50 {yes|no}",
        "restart lease: A acquire 0-10 yes; restart 20-30; B acquire 40-50 yes;
         ~A release {51|50}-60 no",
        "restart lease: A acquire 0-10 yes; restart 20-30; B acquire 40-50 yes; ~A kill {51|50}",
        "restart lease: A acquire 0-10 yes; restart 20-30; {B|A} acquire 40-50 yes",
    ];
    finds(Forgotten, B, 0, &texts);
    for text in [
        "restart lease: restart 0-{11|10}; A acquire 10-20 yes; B acquire 40-50 yes",
        "restart lease: A acquire 10-20 yes; B acquire 40-50 yes; restart {49|50}-60",
    ] {
        twins(Forgotten, B, 0, Some(Overlap), text);
    }
    let reset = "restart_token lease: A acquire 0-10 yes #7; {restart 20-30|};
        B acquire 1000-1010 yes #1";
    twins(TokenReset, B, 0, Some(TokenOrder), reset);
    // 再起動の前に取得した B が、応答を遅れて読んだ。
    let slow = "restart lease: A acquire 40-50 yes; B acquire {31|0}-60 yes; ~restart 20-30";
    finds(Overlap, B, 0, &[slow]);
}

#[test]
fn a_deposed_holder_is_late_and_after_the_bound_silent() {
    let story = |can: &str, end: &str| {
        format!(
            "told_pause auto {can}: A acquire 0-10 yes; A pause 20-1500; B acquire 1000-1100 yes; {end}"
        )
    };
    twins(Silent, A, 5000, Some(Late), &story("lost", "end {6500|6499}"));
    twins(Silent, A, 5000, Some(Late), &story("lost", "A lost {6500|6499}"));
    twins(Silent, A, 5000, Some(Late), &story("check", "A check {6500|6499}-6510 yes"));
    twins(Silent, A, 5000, Some(Late), &story("{lost|}", "end 6500"));
    for end in ["A release 1600-1610 no", "A kill 1500", "A acquire 1600-1610 no"] {
        twins(Silent, A, 5000, Some(Late), &story("lost", &format!("{{|{end}}}; end 6500")));
    }
    for end in ["A check 6500-6510 {yes|}", "A {check|read} 6500-6510 yes"] {
        twins(Silent, A, 5000, Some(Late), &story("check", end));
    }
    let error = story("lost", "~A {renew|check} 1600-1610 unknown; end 6500");
    twins(Silent, A, 5000, Some(Unannounced), &error);
    let healed = "told_cut auto lost: A acquire 0-10 yes; A cut 20-30; B acquire 1000-1100 yes;
        end {6100|6099}";
    twins(Silent, A, 5000, Some(Late), healed);
    twins(Late, A, 500, Some(Silent), &story("lost", "A lost {1600|6500}"));
    twins(Late, A, 400, Some(Silent), &story("check", "A check 6500-6510 {no|yes}"));
    let texts = [
        "told_cut auto lost: A acquire 0-10 yes; A cut 20-1500; B acquire 1000-1100 yes;
         A lost {1101|1100}",
        "told_pause lease: A acquire 0-10 yes; A pause 20-{1101|1100}; B acquire 1000-1100 yes",
        "told_pause lease: A acquire 0-10 yes; A pause 20-1200; B acquire 1000-1100 yes;
         A release {1101|1100}-1210 no",
        "told_pause lease: A acquire 0-10 yes; A {pause|cut} 20-1101; B acquire 1000-1100 yes",
        "told_pause lease: A acquire 0-10 yes; {A|C} pause 20-1101; B acquire 1000-1100 yes",
        "told_pause lease: A acquire 0-10 yes; A pause {1100|1101}-1101; B acquire 1000-1100 yes",
    ];
    finds(Late, A, 1, &texts);
}

#[test]
fn a_declared_notice_comes_without_asking() {
    let story =
        "told_pause auto lost: A acquire 0-10 yes; A pause 20-1500; B acquire 1000-1100 yes;
        A check 3000-3010 no";
    for (part, choice) in [
        ("lost", "{lost|check}"),
        ("3010 no", "3010 {no|no; A lost 3020}"),
        ("3010 no", "3010 {unknown|yes}"),
        ("A check", "A {check|renew}"),
    ] {
        twins(Unannounced, A, 1900, Some(Late), &story.replacen(part, choice, 1));
    }
}

#[test]
fn a_handover_takes_at_most_half_the_ttl() {
    let texts = [
        "wait_prompt lease: A acquire 0-10 yes; B acquire 20-{611|610} yes; A release 100-110 yes",
        "wait_prompt lease: A acquire 0-10 yes; B acquire 20-611 yes; A release 100-110 {yes|no}",
        "wait_prompt lease: B acquire 20-611 yes; A {release|check} 100-110 yes",
        "basic lease: A release 100-110 yes; ~B check 120-130 no; B acquire {200|201}-701 yes",
        "wait_prompt lease late={0|1}: A acquire 0-10 yes; B acquire 20-611 yes; A release 100-110 yes",
        "wait_prompt lease: A acquire 0-10 yes; B acquire 20-701 yes; B delay 30-{200|201};
         A release 100-110 yes",
        "basic lease: A acquire 0-10 yes; ~B acquire 20-100 no; A release 100-110 yes;
         B acquire {200|201}-210 no; ~B acquire 400-410 no; B acquire 690-701 yes",
        "basic lease: A acquire 0-100 yes; A release 100-110 yes; ~C acquire 120-130 no;
         B acquire {200|201}-701 yes",
    ];
    finds(SlowHandover, B, 501, &texts);
}

#[test]
fn a_notice_after_a_later_release_is_a_false_alarm() {
    let texts = [
        "reorder_renew auto: ~A acquire 0-10 yes; ~A release 20-30 yes; {|A lost 35};
         A acquire 40-50 yes; A release 60-70 yes; A lost 80",
        "reorder_renew auto: ~{A|B} acquire 0-10 yes; ~{A|B} release 20-30 yes;
         A acquire 40-50 yes; A release 60-70 yes; A lost 80",
        "reorder_renew auto: ~A acquire 0-10 yes; ~A release 20-30 yes; A acquire 40-50 yes;
         A cut 55-58; A release {60|61}-70 yes; A lost 60",
    ];
    finds(LostAfterRelease, A, 0, &texts);
}

#[test]
fn a_session_that_outlasts_its_limit_has_no_expiry() {
    let texts = [
        "told_hole session: A acquire 0-10 yes; A blackhole 20-3000; B acquire {2020|2019}-2030 no",
        "told_hole session: A acquire 0-10 yes; A pause 20-{2021|2020}; B acquire 2020-2030 no",
        "told_hole session: A acquire 0-10 yes; A {pause|cut} 20-3000; B acquire 2020-2030 no",
        "told_hole session: A acquire 0-10 yes; A pause 20-3000; B acquire 2020-2030 {no|unknown}",
        "told_hole session: A acquire 0-10 yes; A pause 20-3000; B {acquire|check} 2020-2030 no",
        "told_hole {session|auto}: A acquire 0-10 yes; A pause 20-3000; B acquire 2020-2030 no",
        "told_hole session late={0|1}: A acquire 0-10 yes; A pause 20-3000; B acquire 2020-2030 no",
    ];
    finds(NoExpiry, B, 2000, &texts);
}

#[test]
fn a_holder_that_nobody_deposed_may_lose_the_lock_to_a_fault() {
    let texts = [
        "blip session: A acquire 0-10 yes; A cut 20-30; {A lost 40|}",
        "blip session: A acquire 0-10 yes; A cut 20-30; B acquire 40-50 {yes|no}",
        "blip session: A acquire 0-10 yes; A cut 20-30; B acquire 40-50 yes; ~A release {51|50}-60 no",
        "blip session: A acquire 0-10 {yes|no}; A cut 20-30; A lost 40; ~B acquire 50-60 yes",
    ];
    finds(GaveUp, A, 0, &texts);
}

#[test]
fn the_worst_finding_wins() {
    let text = "basic lease: A acquire 0-10 yes; B acquire 20-30 {yes|no}; ~B exited 40";
    twins(Overlap, B, 0, Some(Died), text);
}
