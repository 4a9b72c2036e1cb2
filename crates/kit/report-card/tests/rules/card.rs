//! 実行をまとめた成績表。

use report_card::{
    Card, Ending, Fault, Guarantee, Outcome, Problem, Reason, Run, Scenario, Variant, Verdict,
    judge,
};

use crate::written::{history, run};

const RIGHT: &str = "basic lease: A acquire 0-10 yes; B acquire 20-30 no";
const BROKEN: &str = "basic lease: A acquire 0-10 yes; B acquire 20-30 yes";

fn again(text: &str) -> Run {
    Run { is_confirmation: true, ..run(text) }
}

fn ending(ending: Ending, text: &str) -> Run {
    Run { ending, ..run(text) }
}

fn varied(variant: Variant, text: &str) -> Run {
    Run { variant, ..run(text) }
}

fn merged(runs: Vec<Run>) -> Outcome {
    let [outcome] = Card::of(&history(runs)).results.try_into().unwrap();
    outcome
}

#[test]
fn nothing_found_is_ok_only_if_the_run_finished() {
    for (end, verdict, reason) in [
        (Ending::Finished, Verdict::Ok, None),
        (Ending::Undecided(Reason::Expired), Verdict::Undecided, Some(Reason::Expired)),
        (Ending::NotApplicable(Reason::NoToken), Verdict::NotApplicable, Some(Reason::NoToken)),
    ] {
        let outcome = Outcome::of(&ending(end, RIGHT));
        assert_eq!((outcome.verdict, outcome.reason, outcome.timeline()), (verdict, reason, None));
        assert_eq!(Outcome::of(&ending(end, BROKEN)).verdict, Verdict::Broken);
    }
}

#[test]
fn a_stall_voids_both_an_ok_and_a_failure() {
    for text in [RIGHT, BROKEN] {
        let Outcome { verdict, reason, finding, .. } =
            Outcome::of(&run(&format!("{text}; stall 40-400")));
        assert_eq!((verdict, reason, finding), (Verdict::Undecided, Some(Reason::Stalled), None));
    }
}

#[test]
fn a_stall_is_no_part_of_a_proof() {
    let stalled = judge(&run(&format!("{BROKEN}; stall 15-400"))).unwrap();
    assert_eq!(stalled.witness, run(BROKEN).operations);
}

#[test]
fn an_event_just_before_the_finding_has_a_step_of_its_own() {
    let outcome = Outcome::of(&run("basic lease: A acquire 0-10 yes; B acquire 10-11 yes"));
    let steps = outcome.timeline().unwrap().steps;
    let told: Vec<_> = steps.iter().map(|it| (it.time, it.words.as_str())).collect();
    assert_eq!(told, [(0, ""), (0, "A の取得が成功した。"), (1, "B の取得が成功した。")]);
}

#[test]
fn a_failure_stands_unless_every_confirmation_misses_it() {
    let alone = merged(vec![run(BROKEN)]);
    assert_eq!((alone.verdict, alone.is_confirmed), (Verdict::Broken, false));
    let confirmed = merged(vec![again(RIGHT), run(BROKEN), again(BROKEN)]);
    assert_eq!(
        (confirmed.verdict, confirmed.is_confirmed, confirmed.runs),
        (Verdict::Broken, true, 1)
    );
    let missed = merged(vec![run(BROKEN), again(RIGHT), again(RIGHT)]);
    assert_eq!((missed.verdict, missed.reason), (Verdict::Undecided, Some(Reason::NotReproduced)));
    assert_eq!(missed.finding.map(|it| it.problem), Some(Problem::Overlap));
}

#[test]
fn the_worst_variant_with_the_shortest_proof_speaks_for_the_scenario() {
    let longer = format!("{BROKEN}; C pause 12-15");
    let texts = [RIGHT, "basic lease: A exited 0", &longer, BROKEN, BROKEN];
    let runs = (1..).zip(texts).map(|(seed, text)| varied(Variant::Seed(seed), text));
    let Outcome { verdict, variant, runs, hits, .. } = merged(runs.collect());
    assert_eq!((verdict, variant, runs, hits), (Verdict::Broken, Variant::Seed(4), 5, 3));
}

#[test]
fn an_ok_outweighs_a_variant_that_does_not_apply_but_not_an_undecided_one() {
    let with = |end| merged(vec![run(RIGHT), ending(end, RIGHT)]).verdict;
    assert_eq!(with(Ending::NotApplicable(Reason::NoSuchRequest)), Verdict::Ok);
    assert_eq!(with(Ending::Undecided(Reason::Failed)), Verdict::Undecided);
}

#[test]
fn each_guarantee_has_one_row_with_its_worst_result() {
    let right = |&scenario| Run { scenario, ..run(RIGHT) };
    let mut runs: Vec<Run> = Scenario::ALL.iter().rev().map(right).collect();
    runs.push(Run { scenario: Scenario::ZombieRelease, ..run(BROKEN) });
    let card = Card::of(&history(runs));
    let rows = card.rows();
    assert!(rows.is_sorted_by(|a, b| a.0 < b.0));
    assert!(Scenario::ALL.iter().all(|it| rows.iter().any(|row| row.0 == it.guarantee())));
    let failed = rows.iter().filter(|(_, it)| it.verdict != Verdict::Ok);
    let failed: Vec<_> = failed.map(|(guarantee, it)| (*guarantee, it.scenario)).collect();
    assert_eq!(failed, [(Guarantee::Ownership, Scenario::ZombieRelease)]);
    assert_eq!(card.verdict(), Verdict::Broken);
    assert_eq!(card.result(Scenario::Crash).map(|it| it.scenario), Some(Scenario::Crash));
}

#[test]
fn every_page_is_in_the_book_under_its_title() {
    for page in Scenario::ALL.iter().map(|it| it.page()) {
        let (name, anchor) = page.path.split_once(".html").unwrap();
        let path = format!("{}/../../../book/{name}.md", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).unwrap();
        let is_there = match anchor {
            // 副題は省いてよい。
            "" => {
                ["\n", ": "].iter().any(|end| text.starts_with(&format!("# {}{end}", page.title)))
            }
            _ => text.contains(&format!(" {} {{{anchor}}}\n", page.title)),
        };
        assert!(is_there, "{page:?} がない");
    }
}

/// どの判定も 1 つは出る実行。
pub fn assorted() -> Vec<Run> {
    let zombie =
        "zombie_release lease: A acquire 0-2 yes #1; A pause 3-1010; B acquire 1003-1005 yes #2;
        A release 1009-1012 yes; C acquire 1013-1015 yes #3";
    let stuck = "sweep_acquire lease: A acquire 0-5; A kill 3-6 EXPIRE; B acquire 7-9 no;
        B acquire 5010-5012 no";
    let stale = "stale_write lease: A acquire 0-2 yes; A read 3-4 yes =0; A pause 5-1020;
        B acquire 1003-1005 yes; B read 1006-1008 yes =0; B write 1009-1011 yes =1; A write 1019-1023 yes =1";
    let renewal =
        "sweep_renew lease: A acquire 0-2 yes; A renew 500-1012 yes; A delay 502-1010 PEXPIRE;
        B acquire 1003-1005 yes";
    let random = "random lease: A acquire 0-2 yes; A lose_reply 4-5; A renew 3-7 unknown msg=EOF;
        A exited 9 Traceback";
    vec![
        run(RIGHT),
        run(zombie),
        again(zombie),
        varied(Variant::At(1, Fault::Kill), "sweep_acquire lease:"),
        varied(Variant::At(2, Fault::Kill), stuck),
        varied(Variant::At(2, Fault::Delay), renewal),
        again("sweep_renew lease:"),
        run(stale),
        varied(Variant::Seed(7), random),
        run(
            "told_hole auto lost: A acquire 0-2 yes; A blackhole 3-2000; B acquire 1003-1005 yes; end 7000",
        ),
        run("told_pause lease: A acquire 0-2 yes; A pause 3-1255; B acquire 1003-1005 yes"),
        run("blip auto lost: A acquire 0-2 yes; A cut 3-23; A lost 340"),
        run("restart lease: A acquire 0-2 yes; restart 3-50; B acquire 90-92 yes"),
        ending(Ending::NotApplicable(Reason::NoToken), "tokens lease:"),
    ]
}

#[test]
fn the_text_of_a_card_is_pinned() {
    insta::assert_snapshot!("card", Card::of(&history(assorted())).text());
}

#[test]
fn a_scenario_that_is_skipped_names_what_the_adapter_needs() {
    let needing = Scenario::ALL.iter().filter(|it| !it.needs().is_empty());
    let lines: String = needing.map(|it| format!("{}: {}\n", it.name(), it.needs())).collect();
    insta::assert_snapshot!("needs", lines);
}

#[test]
fn a_problem_with_well_known_causes_names_them() {
    use Problem::*;
    let broken = [Overlap, Revived, TokenOrder, LostUpdate, StaleGrant, FalseLoss, Silent];
    for problem in broken.into_iter().chain([NeverFree, StuckHandle, Orphan, Hung]) {
        assert!(!problem.suspects().is_empty(), "{problem:?}");
    }
}
