//! 図につける害と保護の印と、結末の文の規則。

use sim::Action::{Acquire, Deliver, Read, Write, WriteReplyLost};
use sim::Client::{A, B};
use sim::{Asked, Client, Event, Refusal, Token, Value};

use crate::script::{A1, B1, Script, view, zombie};

const A2: Value = Value { by: A, nth: 2 };

/// 害か保護の印のある手と、その言葉。
fn effects(script: Script) -> Vec<String> {
    let steps = script.play("題").timeline().steps.into_iter().enumerate();
    let effects = steps.flat_map(|(at, step)| step.effects.into_iter().map(move |it| (at, it)));
    effects.map(|(at, effect)| format!("手 {at}: {}", effect.label)).collect()
}

fn outcome(script: Script) -> String {
    script.play("題").timeline().outcome
}

/// A が、リースを取得したところ。
fn held() -> Script {
    Script::new().acquire(A, 1, Some(10))
}

#[test]
fn two_valid_holders_are_marked_once_when_the_second_acquires() {
    let acquire = |script: Script, client: Client| {
        let acquired = Event::Acquired { client, token: Token(1), expiry: None };
        script.then(Acquire(client), [acquired], |seen| view(seen, client).is_valid = true)
    };
    let one = acquire(Script::new(), A);
    assert_eq!(effects(one.clone()), [""; 0]);
    assert_eq!(effects(acquire(one, B).pause(A)), ["手 2: 有効な持ち主が 2 人"]);
}

#[test]
fn a_lock_without_expiry_is_never_freed_only_if_its_holder_has_forgotten_it() {
    let held = || Script::new().acquire(A, 1, None);
    let busy = Event::Busy { client: B, holder: A, expiry: None };
    let refusing = |script: Script| effects(script.then(Acquire(B), [busy], |_| {}));
    assert_eq!(refusing(held().crash(A)), ["手 3: 解放されない"]);
    // 書き込みの応答を失っても、持ち主であることは覚えている。
    let accepted = Event::Accepted { value: A1, token: Token(1), compared: None };
    let events = [accepted, Event::ReplyLost { client: A }];
    assert_eq!(refusing(held().then(WriteReplyLost(A, 1), events, |_| {})), [""; 0]);
}

#[test]
fn an_overtaken_write_is_skipped_unless_it_lands_later_and_overwrites() {
    let read = held().then(Read(A), [Event::Read { client: A, value: None }], |_| {});
    let overtaken = read.send(A1, 1).send(A2, 1).accept(Deliver(A, 2), A2, 1, false);
    assert_eq!(effects(overtaken.clone()), ["手 5: A1 を飛ばす"]);
    assert_eq!(effects(overtaken.accept(Deliver(A, 1), A1, 1, false)), ["手 6: 更新の消失"]);
}

/// A1 が受理され、古い持ち主のものではない A2 が拒否される。
fn harmless_rejection() -> Script {
    let reason = Refusal::OutOfOrder { sequence: 3, next: 2 };
    let rejected = Event::Rejected { asked: Asked::Write(A2), token: Token(1), reason };
    held().accept(Write(A, 1), A1, 1, true).then(Write(A, 2), [rejected], |_| {})
}

#[test]
fn a_rejection_is_a_protection_only_if_accepting_would_have_done_harm() {
    assert_eq!(effects(zombie()), ["手 7: B1 を保護"]);
    assert_eq!(effects(harmless_rejection()), [""; 0]);
}

#[test]
fn rejecting_an_older_holder_protects_the_newer_value_even_if_it_was_read() {
    let newer = held().expire(10, A, 10).acquire(B, 2, Some(20)).accept(Write(B, 1), B1, 2, true);
    let read = newer.then(Read(A), [Event::Read { client: A, value: Some(B1) }], |_| {});
    assert_eq!(effects(read.reject(Write(A, 1), A1, 1, 2)), ["手 6: B1 を保護"]);
}

#[test]
fn without_harm_the_outcome_tells_what_was_rejected_and_what_value_remained() {
    assert_eq!(outcome(harmless_rejection()), "A2 の書き込みを拒否し、値は A1 で終わった");
    let written = Script::new().acquire(B, 1, Some(10)).accept(Write(B, 1), B1, 1, true);
    assert_eq!(outcome(written), "最後に受理した B1 が残った");
}

#[test]
fn without_a_value_the_outcome_tells_who_acquired() {
    assert_eq!(outcome(Script::new()), "誰もロックを取得しなかった");
    assert_eq!(outcome(held()), "ロックを取得したのは A だけだった");
    let again = |client| outcome(held().release(A).acquire(client, 2, Some(10)));
    assert_eq!(again(A), "時刻 0 に A が取得し直した");
    assert_eq!(again(B), "時刻 0 に B が引き継ぎ、持ち主は重ならなかった");
}
