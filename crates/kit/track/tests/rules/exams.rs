//! 修了課題の判定が、何を試すか。

#[expect(unreachable_pub, reason = "章のクレートでは、公開のモジュールである")]
#[path = "../../../../chapters/10-explore/exams/exam3/lock.rs"]
mod lock;
#[expect(unreachable_pub, reason = "章のクレートでは、公開のモジュールである")]
#[path = "../../../../chapters/10-explore/exams/exam2/store.rs"]
mod store;
#[expect(unreachable_pub, reason = "章のクレートでは、公開のモジュールである")]
#[path = "../../../../chapters/10-explore/exams/exam2/worker.rs"]
mod worker;

use track::engine::{Input, Operation, Output, Setup};
use track::judge::exam::shortage::{self, EXAM};
use track::judge::exam::{cost, review};
use track::{Call, Program, Reply, Request, Role};

use crate::programs::{Altered, Part, RIGHT, Wrong, assert_fails};
use crate::timeline::{assert_arrows, trace};

const BOTH: Program = track::program!(lock::Lock, store::Store, worker::run);
/// 修了課題 2 の解答。
const CANCELLING: Program = Program { lock: RIGHT.lock, ..BOTH };
/// 修了課題 3 の解答。
const RESERVING: Program = Program { lock: BOTH.lock, ..RIGHT };
/// キャンセルした注文を出荷したときの文。
const REVIVED: &str = "もうキャンセルしてある";

/// 修了課題 2 の解答に、`mistake` を入れる。
fn cancelling(mistake: fn(&mut Part, &Input) -> Option<Output>) -> Altered {
    Altered(CANCELLING, Wrong(mistake))
}

/// 修了課題 2 の判定が、`timeline` の矢印の行を指す。
#[track_caller]
fn assert_flaw(timeline: &str) {
    let verdict = EXAM.judge(trace(Setup { may_refuse: true, ..Setup::STORY }, timeline));
    assert_arrows(timeline, verdict.flaw.into_iter().collect());
}

#[test]
fn exam_1_takes_no_more_orders_than_there_is_stock() {
    let three = "order A 30\ncrash A\norder B 30\nafter B RELEASE\norder C 30\nwait 30\n";
    assert!(review::play(&RIGHT, &format!("{three}order A 10")).unwrap().is_sound());
    let refusal = review::play(&RIGHT, &format!("{three}order A 11")).unwrap_err();
    assert!(refusal.contains("注文の合計が 101 個"), "{refusal}");
}

#[test]
fn exam_1_keeps_its_own_moves() {
    for line in ["restart lock", "order A' 3"] {
        let refusal = review::play(&RIGHT, &format!("order A 3\n{line}")).unwrap_err();
        assert!(
            refusal.contains(&format!("2 行目の「{line}」: この課題では使えない")),
            "{refusal}"
        );
    }
}

/// 試す範囲のどれかが抜けると、数が変わる。範囲を広げたら、ここも書き換える。
#[test]
fn exam_2_tries_the_servers_the_steps_and_the_shortages() {
    let tried = shortage::check(&CANCELLING).unwrap();
    assert!(!tried.is_cut_short);
    assert_eq!([tried.sequences, tried.outages, tried.runs, tried.walks], [1200, 2603, 90202, 898]);
}

#[test]
fn exam_2_wants_every_box_inspected_before_it_ships_and_none_before_it_cancels() {
    assert_flaw(
        "0 A START 41 60 2
         0 A ACQUIRE A → GRANTED 1 10000
         0 A APPLY 1 60 41 → OK
         0 A INSPECT
         2000 A SHIP 60 41 → OK
         ↑ 2 箱のうち 1 箱しか検品せずに、出荷している。",
    );
}

#[test]
fn exam_2_lets_apply_mean_anything_but_carry_no_released_token() {
    assert_flaw(
        "0 A START 41 60 1
         0 A ACQUIRE A → GRANTED 1 10000
         0 A APPLY 0 0 41 → STALE 0
         0 A INSPECT
         2000 A RELEASE A 1 → OK
         2000 A APPLY 1 40 41 → OK
         ↑ 解放を送ったあとのトークン 1 を使っている。",
    );
}

#[test]
fn exam_2_keeps_the_rules_of_the_lock_and_of_the_lease() {
    assert_flaw(
        "0 A ACQUIRE A → GRANTED 1 10000
         0 B ACQUIRE B → GRANTED 2 10000
         ↑ A がまだ持っている。応答は `BUSY A 1 10000` になるはずである。",
    );
    assert_flaw(
        "0 A START 41 60 1
         0 A ACQUIRE A → GRANTED 1 10000
         9000 A INSPECT
         ↑ 検品が終わる前に、リースが時刻 10 秒に切れる。",
    );
}

#[test]
fn exam_2_waits_a_minute_for_a_cancellation() {
    let waiting = cancelling(|part, input| {
        let is_first_short = part.order?.quantity == 120 && part.age == 1;
        // 名前の数を受け取ったところで 1 分眠り、起きたら続ける。
        if is_first_short {
            return Some(Output::Call(Call::Sleep(60_000)));
        }
        (part.order?.quantity == 120 && part.age == 2 && *input == Input::Answer(Some(Reply::Ok)))
            .then(|| part.hear(Reply::Value(1)))
    });
    assert_fails(shortage::check(&waiting), "60 秒たっても");
}

#[test]
fn exam_2_draws_orders_that_fit_exactly_and_only_after_a_restock() {
    let no_sellout = cancelling(|part, input| match *input {
        Input::Request { now, request: Request::Apply { token, value: 0, order } } => {
            Some(cancel(part, now, token, order))
        }
        _ => None,
    });
    assert_fails(EXAM.walk_all(&no_sellout), "あったのに");

    let no_large_stock = cancelling(|part, input| match *input {
        Input::Request { now, request: Request::Apply { token, value: 70_000.., order } } => {
            Some(cancel(part, now, token, order))
        }
        _ => None,
    });
    assert_fails(EXAM.walk_all(&no_large_stock), "あったのに");
}

/// 解答のストアに、`order` をキャンセルさせる。
fn cancel(part: &mut Part, now: u64, token: u64, order: u64) -> Output {
    let Output::Reply { reply: Reply::Value(value), .. } = part.serve(now, Request::Read) else {
        panic!("在庫を読めない")
    };
    part.serve(now, Request::Apply { token, value, order })
}

#[test]
fn exam_2_delivers_every_cancelled_order_again_after_a_restock() {
    // 最後のキャンセルしか覚えていない。ほかのキャンセルした注文は、別の ID の新しい注文に見える。
    let only_latest = cancelling(|part, input| {
        let Input::Request { now, request: Request::Apply { token, value, order } } = *input else {
            return None;
        };
        let output = part.feed(input);
        let Output::Reply { reply: Reply::Refused, operations } = &output else {
            return Some(output);
        };
        if !operations.is_empty() || order == part.memo {
            part.memo = order;
            return Some(output);
        }
        Some(part.serve(now, Request::Apply { token, value, order: !order }))
    });
    assert_fails(EXAM.walk_all(&only_latest), REVIVED);
}

#[test]
fn exam_2_repeats_each_fault_on_a_cancellation() {
    let impatient = cancelling(|part, input| {
        let is_apply = matches!(part.call, Some(Call::Ask(Request::Apply { .. })));
        part.memo += u64::from(is_apply && *input == Input::Answer(None));
        (part.order?.quantity > 100 && is_apply && part.memo == 20)
            .then(|| part.hear(Reply::Refused))
    });
    assert_fails(EXAM.repeat_each_fault(&impatient), REVIVED);
}

/// キャンセルの記録なら、それを `change` で書き換える。
fn on_cancellation(operations: &mut [Operation], change: fn(&mut Vec<u64>)) {
    if let [Operation::Append(record), Operation::Sync] = operations
        && record.get(3) == Some(&0)
    {
        change(record);
    }
}

#[test]
fn exam_2_cuts_the_power_of_an_old_store() {
    let forgetful = cancelling(|part, input| {
        Some(part.rewrite(input, |nth, operations| {
            if (600..604).contains(&nth) {
                on_cancellation(operations, |record| record.truncate(2));
            }
        }))
    });
    let verdict = shortage::age_store(&forgetful).unwrap_err();
    assert!(verdict.to_string().contains(REVIVED), "{verdict}");
    // 最後の再配信を待たずに、その場で見つける。
    assert!(verdict.trace.events.len() < 4_000);

    let tokenless = cancelling(|part, input| {
        Some(part.rewrite(input, |_, operations| on_cancellation(operations, |it| it[1] = 0)))
    });
    assert_fails(shortage::age_store(&tokenless), "古いトークンなのに");
}

#[test]
fn exam_2_asks_a_restarted_store_for_old_decisions() {
    // 起動のときに、最後の 100 件の記録しか読まない。最初の注文は、どの分岐でも届く。
    let shortsighted = cancelling(|part, input| {
        let Input::Boot { role: Role::Store, ttl, records } = input else { return None };
        let records = records[records.len().saturating_sub(100)..].to_vec();
        Some(part.feed(&Input::Boot { role: Role::Store, ttl: *ttl, records }))
    });
    assert!(shortage::age_store(&shortsighted).unwrap_err().trace.events.len() < 2_000);

    // 電源断を間引くころに、記録の形は変えずに、ID を誤る。
    let garbled = cancelling(|part, input| {
        Some(part.rewrite(input, |nth, operations| {
            if (1_500..1_540).contains(&nth) {
                on_cancellation(operations, |record| record[2] = 0);
            }
        }))
    });
    assert_fails(shortage::age_store(&garbled), REVIVED);
}

#[test]
fn exam_2_asks_a_running_store_for_its_oldest_decisions() {
    // 起動してから 4000 件のリクエストを受けると、メモリの中の決定を捨てる。
    let bounded = cancelling(|part, input| match *input {
        Input::Request { now, request: Request::Apply { token, value, order: order @ ..100 } }
            if part.age > 4_000 =>
        {
            Some(part.serve(now, Request::Apply { token, value, order: !order }))
        }
        _ => None,
    });
    assert_fails(shortage::age_store(&bounded), REVIVED);
}

#[test]
fn exam_3_passes_its_solution() {
    assert_eq!(cost::syncs(&RESERVING), cost::REFERENCE);
    assert_eq!(cost::check(&RESERVING).unwrap().outages, 2003);
}

#[test]
fn exam_3_cuts_the_power_in_the_run_that_it_counts() {
    let unsynced = Wrong(|part, input| match *input {
        Input::Request { request: Request::Apply { order: 30, .. }, .. } => {
            Some(part.rewrite(input, |_, operations| operations.truncate(1)))
        }
        _ => None,
    });
    assert_fails(cost::check(&unsynced), "いまの在庫は 10 である");
}

#[test]
fn exam_3_uses_up_a_block_of_ten_thousand() {
    let once = Wrong(|part, input| {
        (input.recipient() == Role::Lock.label()).then(|| {
            part.rewrite(input, |nth, operations| match (nth, &mut operations[0]) {
                (1, Operation::Append(record)) => record[0] += 9_999,
                _ => operations.clear(),
            })
        })
    });
    assert_fails(cost::check(&once), "より大きくなければならない");
}
