//! 読者が育てるプログラムの判定。
//! ここでは解答をリンクして試し、`project` では読者と同じコマンドで試す。
//!
//! どの解答も自分のステップまでに通ることは、それぞれの章のテストが確かめる。

#[cfg(unix)]
mod project;

use track::engine::{Client, Harm};
use track::judge::{Pace, STEPS, explore, finish};
use track::{Disk, Handler, Program, Request};

/// ステップ 1 からの解答。
const SOLUTIONS: [Program; 9] = [
    plain_lock::PROGRAM,
    lease::PROGRAM,
    double_acquisition::PROGRAM,
    fencing::PROGRAM,
    read_modify_write::PROGRAM,
    ownership::PROGRAM,
    restart::PROGRAM,
    clocks::PROGRAM,
    idempotency::PROGRAM,
];

#[test]
fn a_solution_passes_no_later_step() {
    for (solved, program) in (1..).zip(SOLUTIONS) {
        // 添字は番号より 1 小さいので、次のステップから、解答のある最後のステップまでになる。
        for step in &STEPS[solved..SOLUTIONS.len()] {
            assert!(step.check(&program).is_err(), "解答 {solved} が「{}」に通る", step.title);
        }
    }
}

#[test]
fn the_next_step_opens_with_its_harm() {
    let stock = |actual, expected| Harm::Stock { actual, expected };
    let overlap = |first, is_overrun| Harm::Overlap { first, second: Client::B, is_overrun };
    // ステップの番号と、1 つ前の解答がそこで起こす害。
    for (number, harm) in [
        (2, Harm::Orphaned { holder: Client::A }),
        (4, stock(97, 92)),
        (5, stock(95, 92)),
        (6, overlap(Client::Twin, false)),
        (7, stock(95, 92)),
        (8, overlap(Client::A, true)),
        (9, stock(94, 97)),
    ] {
        // どちらの添字も、番号より 1 小さい。ステップ `number` を、1 つ前の解答で判定する。
        let verdict = STEPS[number - 1].check(&SOLUTIONS[number - 2]).unwrap_err();
        assert_eq!(verdict.harm, Some(harm));
    }
}

#[test]
fn the_last_solution_balances_the_books() {
    for seed in 1..=100 {
        let verdict = finish(&idempotency::PROGRAM, seed, Pace::Virtual);
        assert!(verdict.is_sound(), "シード {seed}: {verdict}");
    }
}

#[test]
fn no_earlier_solution_balances_the_books() {
    // 破れる実行が 1 つあれば足りるので、シードは 2 だけを試す。
    for (solved, program) in (1..).zip(&SOLUTIONS[..SOLUTIONS.len() - 1]) {
        assert!(!finish(program, 2, Pace::Virtual).is_sound(), "解答 {solved}");
    }
    // 最後の 1 つ前の解答は、故障を 1 つ入れる探索でも破れる。
    assert!(explore(&clocks::PROGRAM, 1, &|| true).is_err());
}

/// 解答のストアに、`change` で書き換えたリクエストを渡す。
fn weakened(disk: Disk, change: fn(Request) -> Request) -> Handler {
    let mut store = idempotency::store::Store::new(disk);
    Box::new(move |_, request| store.handle(change(request)))
}

#[test]
fn finish_is_lost_on_every_seed_without_any_one_defence() {
    let right = idempotency::PROGRAM;
    // 登録を読み取りに替え、トークンをすべて 0 にすると、ストアは古い書き込みを見分けられない。
    let no_fencing = |disk| {
        weakened(disk, |request| match request {
            Request::Register { .. } => Request::Read,
            Request::Apply { value, order, .. } => Request::Apply { token: 0, value, order },
            other => other,
        })
    };
    // 登録だけを読み取りに替える。書き込みのトークンは、そのまま確かめる。
    let no_register = |disk| {
        weakened(disk, |request| match request {
            Request::Register { .. } => Request::Read,
            other => other,
        })
    };
    for (lack, program) in [
        ("フェンシング", Program { store: no_fencing, ..right }),
        ("登録", Program { store: no_register, ..right }),
        // 残りの 2 つは、その守りを足す前のステップの部品に戻す。
        ("ロックの記録", Program { lock: ownership::PROGRAM.lock, ..right }),
        ("キー", Program { worker: clocks::PROGRAM.worker, ..right }),
    ] {
        for seed in 1..=100 {
            let harm = finish(&program, seed, Pace::Virtual).harm;
            assert!(matches!(harm, Some(Harm::Stock { .. })), "{lack}、シード {seed}: {harm:?}");
        }
    }
}

#[test]
fn a_seed_gives_the_same_run_and_another_seed_another() {
    let moves = |seed| finish(&idempotency::PROGRAM, seed, Pace::Virtual).trace.moves;
    assert_eq!(moves(1), moves(1));
    assert_ne!(moves(1), moves(2));
}

#[test]
fn an_exploration_that_is_cut_short_says_so() {
    // 続けてよいかを尋ねられたら、最初から「否」と答える。
    let explored = explore(&idempotency::PROGRAM, 1, &|| false).unwrap();
    assert!(!explored.is_complete);
}
