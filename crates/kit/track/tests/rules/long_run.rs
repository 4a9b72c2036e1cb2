//! 長く動かしたサーバーは、どの応答のあとで落ちても、その応答を守る。

use track::engine::{Input, Operation, Output};
use track::judge::STEPS;
use track::{Reply, Request, Role};

use crate::programs::{Part, RIGHT, Wrong, assert_fails, reply};

/// `role` のサーバーの、何回目かのディスクの操作を書き換える。
fn saving(
    part: &mut Part,
    input: &Input,
    role: Role,
    change: fn(u64, &mut Vec<Operation>),
) -> Option<Output> {
    (input.recipient() == role.label()).then(|| part.rewrite(input, change))
}

/// 解答の、1 回の追記と `fsync` からなる `operations` の、記録。
fn record(operations: &mut [Operation]) -> &mut Vec<u64> {
    let [Operation::Append(record), Operation::Sync] = operations else { panic!("形が違う") };
    record
}

#[test]
fn a_step_cuts_the_power_at_every_age_once_it_asks_for_durability() {
    let outages = |number: usize| STEPS[number - 1].age_servers(&RIGHT).unwrap();
    assert_eq!([outages(6), outages(7), outages(9)], [0, 2382, 1144]);

    let late = Wrong(|part, input| {
        saving(part, input, Role::Store, |nth, operations| {
            operations.truncate(if nth == 50 { 1 } else { 2 });
        })
    });
    assert_fails(STEPS[6].check(&late), "ストアを長く動かしてから、落とす。");
}

#[test]
fn a_token_is_checked_at_the_end_of_a_block() {
    // 1000 個ずつ予約するが、予約し直すのが 1 回遅い。
    let late = Wrong(|part, input| {
        saving(part, input, Role::Lock, |nth, operations| match nth {
            1 => record(operations)[0] += 999,
            1002 => record(operations)[0] += 998,
            _ => operations.clear(),
        })
    });
    assert_fails(STEPS[6].age_servers(&late), "1001 より大きくなければならない");
}

#[test]
fn a_lease_is_checked_against_a_shorter_ttl() {
    // 記録の形はふだんと同じで、リース期間が 1 ミリ秒だけ短い。
    let forgetful = Wrong(|part, input| {
        saving(part, input, Role::Lock, |nth, operations| {
            record(operations)[1] -= u64::from(nth == 200);
        })
    });
    assert_fails(STEPS[6].age_servers(&forgetful), "リース期間を 3 秒にして再起動する");
}

#[test]
fn a_server_that_was_restarted_grows_old_too() {
    let forgetful = Wrong(|part, input| {
        saving(part, input, Role::Lock, |nth, operations| {
            let record = record(operations);
            // 起動してからの回数とトークンがずれるのは、記録から起動したときだけである。
            record[0] -= u64::from(nth == 100 && record[0] != nth);
        })
    });
    assert_fails(STEPS[6].age_servers(&forgetful), "より大きくなければならない");
}

#[test]
fn an_unusual_use_of_the_disk_is_checked_at_any_age() {
    let tokenless = Wrong(|part, input| {
        saving(part, input, Role::Store, |nth, operations| {
            if nth == 1_500 {
                let stock = record(operations)[0];
                operations.insert(1, Operation::Append(vec![stock, 0]));
            }
        })
    });
    assert_fails(STEPS[6].age_servers(&tokenless), "トークンが、前に届いた");
}

#[test]
fn an_unusual_use_of_the_disk_is_interrupted_too() {
    let torn = Wrong(|part, input| {
        saving(part, input, Role::Store, |nth, operations| {
            if nth == 1_000 {
                operations.insert(0, Operation::Append(vec![777, 0]));
            }
        })
    });
    assert_fails(STEPS[6].age_servers(&torn), "ディスクを 1 回まで操作したところで");
}

#[test]
fn the_latest_order_is_asked_for_at_once_and_every_order_at_the_end() {
    // 100 回目の記録から、注文の ID を書かない。
    let young = Wrong(|part, input| {
        saving(part, input, Role::Store, |nth, operations| {
            record(operations).truncate(if nth >= 100 { 2 } else { 3 });
        })
    });
    let verdict = STEPS[8].age_servers(&young).unwrap_err();
    assert!(verdict.trace.events.len() < 110, "{verdict}");

    // 電源断を間引くころに、記録の形は変えずに、ID を誤る。
    let old = Wrong(|part, input| {
        saving(part, input, Role::Store, |nth, operations| {
            if let (1_500..1_502, Some(order)) = (nth, record(operations).get_mut(2)) {
                *order = 0;
            }
        })
    });
    assert_fails(STEPS[8].age_servers(&old), "もう反映してあるのに");
}

#[test]
fn the_server_that_keeps_running_is_checked_as_well() {
    let tired = Wrong(|part, input| {
        let is_release = matches!(input, Input::Request { request: Request::Release { .. }, .. });
        (is_release && part.age > 1_500).then(|| reply(Reply::Refused))
    });
    assert_fails(STEPS[6].age_servers(&tired), "いまの持ち主である");
}
