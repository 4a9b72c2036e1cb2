//! でたらめな履歴を、すべての時刻とすべての組を調べる素朴な判定と比べる。

use report_card::protocol::{Answer, Kind, Op, Ready, Reply};
use report_card::{
    Client, Event, Fault, Operation, Outcome, Problem, Run, Scenario, judge, promises,
};

use crate::dice::{Dice, seeds};
use crate::written::assert_drawable;

/// 時刻は、すべてこの倍数にする。粗くしておけば、境目ちょうどの時刻がよく出る。
const TICK: u64 = 10_000;
const TTL: u64 = 20 * TICK;
/// TTL から、申告の 6 ミリ秒、1%、2 ミリ秒を引いた長さ。
const VALIDITY: u64 = 19 * TICK;
/// 待つ上限よりずっと短いので、「進まない」は見つからない。
const HORIZON: u64 = 70;
const TRY: Op = Op::Acquire { wait_ms: 0 };

fn invent(seed: u64) -> Run {
    let mut dice = Dice::new(seed);
    let kind = dice.pick(&[Kind::Lease, Kind::Auto, Kind::Session]);
    let mut run = Run::new(Scenario::Random, Ready { early_ms: 6, ..Ready::new(kind, 200) });
    let mut record =
        |at: u64, length: u64, event| run.record(at * TICK, (at + length) * TICK, event);
    // 先に調べる規則がほかの規則を隠さないよう、操作の顔ぶれを履歴ごとに変える。
    let ops = dice.pick::<&[Op]>(&[
        &[TRY, Op::Release],
        &[TRY, Op::Release, Op::Renew, Op::Check],
        &[TRY, Op::Renew],
        &[Op::Read, Op::Write { value: 1 }],
    ]);
    for client in Client::ALL {
        let mut at = dice.below(30);
        while at < HORIZON {
            let (op, length) = (dice.pick(ops), 1 + dice.pick(&[0, 0, 1, 3, 18]));
            let r =
                dice.pick(&[Answer::Yes, Answer::Yes, Answer::Yes, Answer::No, Answer::Unknown]);
            let token = (at / 12 + dice.below(2) + 7).to_string();
            let reply = Reply { token, value: Some(dice.below(3) as i64), ..r.into() };
            record(at, length, Event::Request { client, op, reply: Some(reply) });
            at += length + dice.pick(&[0, 1, 5, 20, 40]);
        }
    }
    for _ in 0..dice.below(7) {
        let (client, at) = (dice.pick(&Client::ALL), dice.below(HORIZON));
        let fault = dice.pick(&[Fault::Pause, Fault::Cut, Fault::Delay, Fault::Delay, Fault::Kill]);
        match dice.below(6) {
            0 => record(at, 0, Event::Lost { client }),
            1 => record(at, 1, Event::Restart),
            _ => {
                let event = Event::Fault { client, fault, request: String::new() };
                record(at, dice.pick(&[1, 2, 10, 30]), event);
            }
        }
    }
    run
}

fn is(it: &Operation, wanted: Op, answers: &[Answer]) -> bool {
    matches!(&it.event, Event::Request { op, reply: Some(reply), .. }
        if *op == wanted && answers.contains(&reply.r))
}

fn is_grant(it: &Operation) -> bool {
    is(it, TRY, &[Answer::Yes])
}

fn is_renewal(it: &Operation) -> bool {
    is(it, Op::Renew, &[Answer::Yes])
}

fn is_release(it: &Operation) -> bool {
    matches!(it.event, Event::Request { op: Op::Release, .. })
}

fn is_kill(it: &Operation) -> bool {
    matches!(it.event, Event::Fault { fault: Fault::Kill, .. })
}

fn is_told(it: &Operation) -> bool {
    matches!(it.event, Event::Lost { .. })
        || is(it, Op::Renew, &[Answer::No])
        || is(it, Op::Check, &[Answer::No])
}

fn are_rivals(one: &Operation, other: &Operation) -> bool {
    one.event.client() != other.event.client()
}

/// `one` と同じクライアントの出来事。
fn own<'a>(run: &'a Run, one: &Operation) -> Vec<&'a Operation> {
    run.operations.iter().filter(|it| !are_rivals(it, one)).collect()
}

/// `source` の保証が続いている、すべての時刻。
fn promised_ticks(run: &Run, source: &Operation) -> Vec<u64> {
    let own = own(run, source);
    let mut held_since = None;
    for it in own.iter().filter(|it| it.called < source.called) {
        if is_release(it) {
            held_since = None;
        } else if is_grant(it) {
            held_since = held_since.or(Some(it.called));
        }
    }
    let is_threat = |it: &&Operation| match it.event {
        Event::Fault { fault: Fault::Delay, .. } if it.completed - it.called < TTL / 10 => false,
        Event::Fault { .. } if are_rivals(it, source) => false,
        Event::Fault { .. } | Event::Restart => {
            it.completed + TTL > held_since.unwrap_or(source.called)
        }
        _ => false,
    };
    let threats: Vec<_> = run.operations.iter().filter(is_threat).collect();
    let ends: Vec<_> =
        own.iter().filter(|it| is_release(it) || is_kill(it) || is_told(it)).collect();
    let is_promised = |&now: &u64| {
        let is_over = ends.iter().any(|it| (source.called..=now).contains(&it.called));
        let is_leased = now < source.called + VALIDITY;
        let is_calm = threats.iter().all(|it| now < it.called);
        !is_over
            && match run.ready.kind {
                Kind::Lease => is_leased,
                Kind::Auto => is_leased || is_calm,
                Kind::Session => is_calm,
            }
    };
    ticks().filter(|now| *now >= source.completed).filter(is_promised).collect()
}

fn ticks() -> impl Iterator<Item = u64> {
    (0..HORIZON + 40).map(|tick| tick * TICK)
}

fn spans_restart(run: &Run, one: &Operation, other: &Operation) -> bool {
    let (from, to) = (one.called.min(other.called), one.completed.max(other.completed));
    run.operations
        .iter()
        .any(|it| it.event == Event::Restart && from < it.completed && it.called < to)
}

fn any_pair(run: &Run, holds: impl Fn(&Operation, &Operation) -> bool) -> bool {
    let all = &run.operations;
    all.iter().any(|one| all.iter().any(|other| !std::ptr::eq(one, other) && holds(one, other)))
}

fn is_revived(run: &Run, other: &Operation, renewal: &Operation) -> bool {
    is_grant(other) && is_renewal(renewal) && are_rivals(other, renewal) && {
        let mut attempts = own(run, renewal);
        attempts.retain(|it| {
            is(it, TRY, &[Answer::Yes, Answer::Unknown]) && it.called < renewal.called
        });
        other.completed <= renewal.called
            && !attempts.is_empty()
            && attempts.iter().all(|it| it.completed <= other.called)
    }
}

/// 受理された書き込みの前に、そのクライアントが最後に読んだ値。
fn basis(run: &Run, write: &Operation) -> Option<i64> {
    is(write, Op::Write { value: 1 }, &[Answer::Yes]).then_some(())?;
    let is_read = |it: &&Operation| is(it, Op::Read, &[Answer::Yes]) && it.called < write.called;
    own(run, write).into_iter().rfind(is_read)?.event.reply()?.value
}

fn is_reentry(run: &Run, grant: &Operation) -> bool {
    let mut depth = 0;
    for it in own(run, grant).iter().filter(|it| it.called < grant.called) {
        if is_grant(it) {
            depth += 1;
        } else if depth > 0 && is(it, Op::Release, &[Answer::Yes, Answer::No]) {
            depth -= 1;
        }
    }
    depth > 0
}

fn token_fails_to_grow(run: &Run, first: &Operation, second: &Operation) -> bool {
    is_grant(first) && is_grant(second) && first.completed <= second.called && {
        let [old, new] =
            [first, second].map(|it| it.event.reply().unwrap().token.parse::<u8>().unwrap());
        new < old || new == old && (are_rivals(first, second) || !is_reentry(run, second))
    }
}

fn is_forgotten(run: &Run, first: &Operation, second: &Operation) -> bool {
    let is_let_go = |it: &&Operation| {
        (is_release(it) || is_kill(it)) && (first.completed..=second.completed).contains(&it.called)
    };
    is_grant(first)
        && is_grant(second)
        && are_rivals(first, second)
        && first.completed <= second.called
        && second.completed < first.called + VALIDITY
        && spans_restart(run, first, second)
        && !own(run, first).iter().any(is_let_go)
}

/// 破れた規則を、判定が選ぶ順に返す。
fn violations(run: &Run, promised: &[(&Operation, Vec<u64>)]) -> Vec<Problem> {
    let overlaps = promised.iter().any(|(one, mine)| {
        let mut rivals = promised.iter().filter(|(other, _)| are_rivals(one, other));
        rivals.any(|(other, theirs)| {
            !spans_restart(run, one, other) && mine.iter().any(|now| theirs.contains(now))
        })
    });
    let intrudes = |grant: &Operation| {
        promised.iter().any(|(source, ticks)| {
            let is_held = |now| {
                promised.iter().any(|(it, ticks)| !are_rivals(it, source) && ticks.contains(&now))
            };
            let mut span = (grant.called..=grant.completed).step_by(TICK as usize);
            are_rivals(source, grant)
                && ticks.contains(&grant.completed)
                && span.all(is_held)
                && !spans_restart(run, source, grant)
        })
    };
    let mut fresh = run.operations.iter().filter(|it| is_grant(it) && !is_reentry(run, it));
    let tokens = |is_reset| {
        any_pair(run, |a, b| token_fails_to_grow(run, a, b) && spans_restart(run, a, b) == is_reset)
    };
    let rules = [
        (Problem::Overlap, overlaps || fresh.any(intrudes)),
        (Problem::Revived, any_pair(run, |a, b| is_revived(run, a, b))),
        (
            Problem::LostUpdate,
            any_pair(run, |a, b| basis(run, a).is_some_and(|it| basis(run, b) == Some(it))),
        ),
        (Problem::TokenOrder, tokens(false)),
        (Problem::Forgotten, any_pair(run, |a, b| is_forgotten(run, a, b))),
        (Problem::TokenReset, tokens(true)),
    ];
    rules.into_iter().filter_map(|(problem, is_broken)| is_broken.then_some(problem)).collect()
}

#[test]
fn the_judge_agrees_with_brute_force() {
    let mut seen = Vec::new();
    for seed in seeds(3000) {
        let run = invent(seed);
        let sources = run.operations.iter().filter(|it| is_grant(it) || is_renewal(it));
        let mut promised: Vec<_> = sources.map(|it| (it, promised_ticks(&run, it))).collect();
        promised.retain(|(_, ticks)| !ticks.is_empty());
        let judged = promises(&run)
            .into_iter()
            .map(|it| (it.source, ticks().filter(|now| it.contains(*now)).collect::<Vec<_>>()));
        assert_eq!(judged.collect::<Vec<_>>(), promised, "シード {seed}");
        let expected = violations(&run, &promised).first().copied();
        let found = judge(&run).map(|it| it.problem);
        // 故障のない喪失は、ここでは調べない。それが隠してよいのは、失敗でないものだけである。
        if found == Some(Problem::FalseLoss) {
            assert!(!expected.is_some_and(|it| it.verdict().is_failure()), "シード {seed}");
        } else {
            assert_eq!(found, expected, "シード {seed}: {run:?}");
            seen.push(found);
        }
    }
    use Problem::*;
    let problems = [Overlap, Revived, LostUpdate, TokenOrder, TokenReset, Forgotten];
    for wanted in problems.map(Some).into_iter().chain([None]) {
        let count = seen.iter().filter(|it| **it == wanted).count();
        assert!(count >= 10, "{wanted:?} が {count} 回しか出ない");
    }
}

#[test]
fn whatever_is_found_can_be_drawn() {
    seeds(150).for_each(|seed| assert_drawable(&Outcome::of(&invent(seed))));
}
